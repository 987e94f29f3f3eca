package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.cli.importing.ImportCommand;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.live.LiveImport;
import io.starling.node.importing.live.LiveSettings;
import io.starling.node.importing.source.SourceAddress;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Imports from real servers that are more than a single Redis 7 with replication. */
@Timeout(120)
@Tag("long")
class ImportSourcesIT {
  private static RealNode node;
  @TempDir private Path files;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    assumeTrue(RedisProcess.program().isPresent(), "there is no redis-server to import from");
    node = RealNode.found(data, Map.of(Setting.REPLICAS, "1", Setting.SEGMENTS, "4"));
    node.awaitReady(1);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void scansAServerThatRefusesReplicas() throws IOException {
    try (RedisProcess managed = server(RedisProcess.program().orElseThrow())) {
      run(
          managed.port(),
          "acl setuser default -psync -sync -replconf -config;set a 1 pxat 9000000000000;select 3;rpush l x y;function load #!lua\tname=l\nredis.register_function('f',function()return(7)end)");
      assertTrue(
          assertThrows(IOException.class, () -> follow(managed.port(), () -> {}))
              .getMessage()
              .contains("--scan"));
      assertTrue(scan(managed.port()).contains("takes no snapshot"));
      assertEquals(
          "9000000000000 7 OK 2", run(node.port(), "pexpiretime a;fcall f 0;select 3;llen l"));
    }
  }

  @Test
  void importsAllShardsOfACluster() throws Exception {
    Path program = RedisProcess.program().orElseThrow();
    int bus = RealNode.freePort();
    try (RedisProcess low =
            server(
                program, "--cluster-enabled", "yes", "--cluster-port", "" + RealNode.freePort());
        RedisProcess high =
            server(program, "--cluster-enabled", "yes", "--cluster-port", "" + bus)) {
      run(high.port(), "cluster addslotsrange 8192 16383");
      run(
          low.port(),
          "cluster addslotsrange 0 8191;cluster meet 127.0.0.1 " + high.port() + " " + bus);
      for (RedisProcess shard : List.of(low, high)) {
        RealNode.await(
            "the cluster", () -> shard.call("cluster", "info"), info -> info.contains("state:ok"));
      }
      Runnable writes =
          () -> {
            run(low.port(), "incr b");
            run(high.port(), "incr a");
          };
      writes.run();
      follow(low.port(), writes);
      assertEquals("2 2 2", run(node.port(), "get a;get b;dbsize"));
      scan(high.port());
      assertEquals("2 2 2", run(node.port(), "get a;get b;dbsize"));
      assertTrue(
          assertThrows(
                  IOException.class, () -> follow(low.port(), () -> run(high.port(), "flushall")))
              .getMessage()
              .contains("FLUSHALL on one shard"));
      String migration = "cluster setslot 5 migrating " + run(high.port(), "cluster myid");
      assertTrue(
          assertThrows(
                  IOException.class, () -> follow(low.port(), () -> run(low.port(), migration)))
              .getMessage()
              .contains("resharding"));
    }
  }

  @Test
  void followsThePrimaryThatASentinelNames() throws Exception {
    Path program = RedisProcess.program().orElseThrow();
    int port = RealNode.freePort();
    try (RedisProcess primary = server(program)) {
      Path settings =
          Files.writeString(
              files.resolve("sentinel.conf"),
              "bind 127.0.0.1\nport "
                  + port
                  + "\nsentinel monitor shop 127.0.0.1 "
                  + primary.port()
                  + " 1\n");
      Process sentinel =
          new ProcessBuilder(program.toString(), settings.toString(), "--sentinel").start();
      try {
        assertTrue(sentinel.inputReader().lines().anyMatch(line -> line.contains("+monitor")));
        follow(port, () -> run(primary.port(), "set through sentinel"));
        assertEquals("sentinel", run(node.port(), "get through"));
      } finally {
        sentinel.destroyForcibly().waitFor();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void carriesFieldExpiryAndNewerCommands(boolean valkey) throws IOException {
    String ofRedis =
        ";hsetex h fields 1 x 1 ex 900 fnx;hexpire h 900 fields 1 b nx;set s ab;bitop diff d s none;xadd x 1 f v;xadd x 2 f v;xadd x 3 f v;xgroup create x g 0;xreadgroup group g c count 2 streams x >;xackdel x g acked ids 2 1 3;xdelex x delref ids 1 2";
    try (RedisProcess source = server(valkey ? RedisProcess.valkey9() : RedisProcess.redis8())) {
      run(source.port(), "hsetex h pxat 9000000000000 fields 3 a 1 b 2 c 3");
      follow(
          source.port(),
          () ->
              run(
                  source.port(),
                  "hpersist h fields 1 b;hgetex h ex 900 fields 1 c;hsetex h keepttl fields 1 a 5;hsetex h px 1 fields 1 gone 1;blpop none 0.3"
                      + (valkey ? "" : ofRedis)));
      assertEquals("9000000000000", run(node.port(), "hpexpiretime h fields 1 a"));
      scan(source.port());
      assertEquals("9000000000000", run(node.port(), "hpexpiretime h fields 1 a"));
    }
  }

  @Test
  void anExportNeedsANewerRedisOnlyWhileFieldsExpire() throws Exception {
    run(node.port(), "flushall;hsetex h pxat 9000000000000 fields 1 a 1");
    assertEquals("9000000000000", afterExport(RedisProcess.redis8(), "hpexpiretime h fields 1 a"));
    run(node.port(), "hpersist h fields 1 a");
    assertEquals("1", afterExport(RedisProcess.program().orElseThrow(), "hget h a"));
  }

  private String afterExport(Path program, String query) throws Exception {
    String tool = program.resolveSibling("redis-cli").toString();
    assertEquals(
        0,
        new ProcessBuilder(
                tool, "-p", "" + node.port(), "--rdb", files.resolve("dump.rdb").toString())
            .start()
            .waitFor());
    try (RedisProcess loaded = RedisProcess.start(program, "--dir", files.toString())) {
      return run(loaded.port(), query);
    }
  }

  private RedisProcess server(Path program, String... options) throws IOException {
    return RedisProcess.start(
        program,
        Stream.concat(
                Stream.of(
                    "--repl-diskless-sync-delay",
                    "0",
                    "--dir",
                    Files.createTempDirectory(files, "server").toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** Makes the writes after the snapshot is loaded, and requires an equal copy. */
  private void follow(int port, Runnable writes) throws IOException {
    List<String> notices = new CopyOnWriteArrayList<>();
    LiveSettings settings =
        new LiveSettings(
            new SourceAddress(endpoint(port)),
            List.of(endpoint(node.port())),
            files,
            1 << 20,
            true,
            false,
            true);
    try (LiveImport job =
        new LiveImport(
            settings,
            () -> Optional.of(Duration.ZERO),
            line -> {
              notices.add(line);
              if (line.startsWith("Loaded")) {
                writes.run();
              }
            })) {
      assertEquals(0, job.run().differences(), notices::toString);
    }
  }

  private static String scan(int port) {
    run(node.port(), "flushall");
    StringWriter output = new StringWriter();
    int code =
        new CommandLine(new ImportCommand())
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute("redis://127.0.0.1:" + port, "--scan", "--port=" + node.port());
    assertEquals(0, code, output::toString);
    return output.toString();
  }

  private static Endpoint endpoint(int port) {
    return Endpoint.plain(new HostAndPort("127.0.0.1", port), null);
  }

  /**
   * Runs commands that are separated by semicolons, and joins their replies. An array shows its
   * first item.
   */
  private static String run(int port, String commands) {
    try (RespClient client = RespClient.connect(endpoint(port), Duration.ofSeconds(20))) {
      List<String> replies = new ArrayList<>();
      for (String command : commands.split(";", -1)) {
        Reply reply = client.call(command.split(" ", -1));
        replies.add(RespClient.text(RespClient.items(reply).stream().findFirst().orElse(reply)));
      }
      return String.join(" ", replies);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
