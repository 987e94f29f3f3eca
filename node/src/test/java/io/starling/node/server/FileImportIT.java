package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.cli.importing.ImportCommand;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.Words;
import io.starling.node.command.dump.Samples;
import io.starling.node.importing.ExistingKeys;
import io.starling.node.importing.LoadTotals;
import io.starling.node.importing.Loader;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

class FileImportIT {
  private static final String VALKEY = "src/test/resources/rdb/valkey-9.rdb";
  private static RealNode node;
  private static Jedis client;

  @TempDir private Path files;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = RealNode.found(data, Map.of(Setting.REPLICAS, "1", Setting.SEGMENTS, "4"));
    node.awaitReady(1);
    client = node.client();
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  @BeforeEach
  void empty() {
    client.flushAll();
    client.select(0);
  }

  @Test
  void takesAllTypesFromAFileOfRedis() throws Exception {
    assumeTrue(RedisProcess.program().isPresent());
    try (RedisProcess redis = RedisProcess.start(RedisProcess.program().orElseThrow());
        RespClient target = RespClient.connect(endpoint(), Duration.ofSeconds(30))) {
      for (int size : List.of(4, 1100)) {
        redis.call("select", size == 4 ? "0" : "15");
        for (String line : Samples.commands(size)) {
          redis.call(Words.parse(line.replaceAll("v{700,}", "v")));
        }
        redis.call("pexpireat", "hash", "99999999999999");
      }
      redis.call("setrange", "long", "9000000", "end");
      redis.call("config", "set", "repl-diskless-sync-delay", "0");
      String file = files.resolve("dump.rdb").toString();
      assertEquals(
          0,
          new ProcessBuilder("redis-cli", "-p", "" + redis.port(), "--rdb", file)
              .start()
              .waitFor());

      assertImport(0, "Loaded 21 of 21 keys", file);

      List<String> reads = new ArrayList<>(Samples.READS.values());
      reads.addAll(
          List.of(
              "dbsize",
              "hlen hash",
              "pexpiretime hash",
              "pexpiretime list",
              "getrange long 8999990 -1"));
      for (String database : List.of("0", "15")) {
        redis.call("select", database);
        target.call("select", database);
        for (String read : reads) {
          assertEquals(
              withoutLayout(redis.call(Words.parse(read))),
              withoutLayout(Words.show(target.call(Words.parse(read)))),
              read);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void takesTheAppendOnlyDirectoryOfRedis(String snapshotAsBase) throws Exception {
    assumeTrue(RedisProcess.program().isPresent());
    try (RedisProcess redis =
            RedisProcess.start(
                RedisProcess.program().orElseThrow(),
                "--dir",
                files.toString(),
                "--aof-use-rdb-preamble",
                snapshotAsBase,
                "--aof-timestamp-enabled",
                "yes",
                "--enable-debug-command",
                "yes",
                "--appendfsync",
                "always");
        RespClient target = RespClient.connect(endpoint(), Duration.ofSeconds(30))) {
      List<String> lines = Samples.commands(300);
      for (int i = 0; i < lines.size(); i++) {
        redis.call(Words.parse(lines.get(i).replaceAll("v{700,}", "v")));
        if (i == lines.size() / 2) {
          redis.call("mset", "untouched", "1", "deleted", "1", "counter", "1");
          redis.call("config", "set", "appendonly", "yes");
          RealNode.await(
              "the rewrite",
              () -> redis.call("info", "persistence"),
              info ->
                  info.contains("aof_rewrite_in_progress:0")
                      && info.contains("aof_rewrite_scheduled:0"));
        }
      }
      redis.call("eval", "redis.call('del', 'deleted') redis.call('incr', 'counter')", "0");
      redis.call("expire", "hash", "1000");
      // The log lacks the read counts of groups, so the reference is a Redis that has loaded it.
      assertEquals("+OK", redis.call("debug", "loadaof"));
      client.set("counter", "mine");

      assertImport(0, "Replayed", files.resolve("appendonlydir").toString(), "--existing=replace");

      List<String> reads = new ArrayList<>(Samples.READS.values());
      reads.addAll(List.of("dbsize", "mget untouched deleted counter", "pexpiretime hash"));
      String seen = "seen-time\", :\\d{13}";
      for (String read : reads) {
        assertEquals(
            withoutLayout(redis.call(Words.parse(read))).replaceAll(seen, ""),
            withoutLayout(Words.show(target.call(Words.parse(read)))).replaceAll(seen, ""),
            read);
      }
    }
  }

  @Test
  void namesAValueThatTheClusterRefusesAndGoesOn() throws IOException {
    List<String> omissions = new ArrayList<>();
    try (Loader loader =
        Loader.open(
            endpoint(), ExistingKeys.KEEP, omission -> omissions.add(omission.toString()))) {
      for (String key : List.of("twice", "large-twice", "sound")) {
        loader.begin(new RdbKey(0, Words.bytes(key), EntryHeader.NEVER));
        loader.part(new Start(ValueType.SET, ValuePart.UNCOUNTED));
        for (int i = 0; i < (key.equals("twice") ? 1 : 30_000); i++) {
          loader.part(new Element(Words.bytes("" + i)));
        }
        loader.part(new Element(Words.bytes(key.equals("sound") ? "other" : "0")));
        loader.end();
      }
      assertEquals(new LoadTotals(1, 0, 0, 2, 0), loader.finish());
    }
    assertLinesMatch(List.of("key \"large-twice\" .* twice", "key \"twice\" .* twice"), omissions);
    assertEquals(1, client.dbSize());
    assertEquals(30_001, client.scard("sound"));
  }

  @Test
  void writesNothingOfAFileThatIsDamagedOrNotAccepted() throws IOException {
    byte[] bytes = Files.readAllBytes(Path.of(VALKEY));
    bytes[bytes.length - 1]++;
    assertImport(
        1,
        "the checksum is wrong",
        Files.write(files.resolve("bad"), bytes).toString(),
        "--skip-unsupported");
    assertImport(1, "Cannot import key \"far\" in database 16", VALKEY);
    assertImport(0, "\"omitted\" : 1", VALKEY, "--check", "--skip-unsupported", "--json");
    assertEquals(0, client.dbSize());
  }

  @Test
  void replacesAKeyOnlyWhenToldTo() {
    client.set("hash", "mine");
    assertImport(1, "is not empty", VALKEY, "--skip-unsupported");
    assertImport(0, "Already present: 1.", VALKEY, "--skip-unsupported", "--existing=keep");
    assertImport(0, "Function libraries: 1.", VALKEY, "--skip-unsupported", "--existing=keep");
    assertEquals("mine", client.get("hash"));
    assertImport(0, "Loaded 7 of 7", VALKEY, "--skip-unsupported", "--existing=replace");
    assertEquals("v", client.hget("hash", "f"));
    assertEquals(9L, client.fcall("nine", List.of(), List.of()));
  }

  @Test
  void obeysTheKeyPatternsOfItsUser() {
    client.aclSetUser("narrow", "on", ">word", "~s*", "+@all");
    assertImport(1, "NOPERM", VALKEY, "--skip-unsupported", "--user=narrow", "--password=word");
    assertFalse(client.exists("hash"));
  }

  @Test
  void countsEachKeyAndElementOnceWhenConnectionsBreak() throws IOException {
    try (Loader loader = Loader.open(endpoint(), ExistingKeys.KEEP, omission -> {})) {
      for (int key = 0; key < 5_000; key++) {
        loader.begin(new RdbKey(3, Words.bytes("k" + key), key == 1 ? 1 : EntryHeader.NEVER));
        loader.part(new Start(ValueType.LIST, ValuePart.UNCOUNTED));
        for (int i = 0; i < (key == 0 ? 20_000 : 1); i++) {
          loader.part(new Element(Words.bytes("" + i)));
          if ((key + i) % 2_300 == 0) {
            client.sendCommand(Protocol.Command.CLIENT, "KILL", "TYPE", "normal");
          }
        }
        loader.end();
      }
      assertEquals(new LoadTotals(4_999, 0, 1, 0, 0), loader.finish());
    }
    client.select(3);
    assertEquals(4_999, client.dbSize());
    assertEquals(
        IntStream.range(0, 20_000).mapToObj(Integer::toString).toList(),
        client.lrange("k0", 0, -1));
  }

  private static Endpoint endpoint() {
    return new Endpoint(new HostAndPort("127.0.0.1", node.port()), null, null, null);
  }

  private static void assertImport(int exitCode, String expected, String... arguments) {
    StringWriter output = new StringWriter();
    int actual =
        new CommandLine(new ImportCommand())
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(
                Stream.concat(Stream.of(arguments), Stream.of("--port=" + node.port()))
                    .toArray(String[]::new));
    assertEquals(exitCode, actual, output::toString);
    assertTrue(output.toString().contains(expected), output::toString);
  }

  /** Also without the field that Redis 7.2 added. */
  private static String withoutLayout(String reply) {
    return reply
        .replaceAll("radix-tree-\\w+\", :\\d+", "")
        .replaceAll("\"active-time\", :-?\\d+, ", "");
  }
}
