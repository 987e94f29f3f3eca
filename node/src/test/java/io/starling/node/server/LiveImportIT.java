package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.reply.Reply;
import io.starling.node.importing.live.Cutover;
import io.starling.node.importing.live.LiveImport;
import io.starling.node.importing.live.LiveSettings;
import io.starling.node.importing.source.SourceAddress;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a real Redis. The steps run between batches, so the import lags behind all that one step
 * writes.
 */
@Timeout(60)
class LiveImportIT {
  private interface Step {
    void run() throws IOException;
  }

  @TempDir private Path data;
  private final List<String> notices = new CopyOnWriteArrayList<>();
  private long spoolBytes = 256;

  @SuppressWarnings("NullAway.Init")
  private Endpoint source;

  @SuppressWarnings("NullAway.Init")
  private Endpoint target;

  @Test
  void followsARealRedis() throws Exception {
    Optional<Path> program = RedisProcess.program();
    assumeTrue(program.isPresent(), "there is no redis-server to follow");
    try (RedisProcess redis = RedisProcess.start(program.get());
        RealNode node = RealNode.found(data.resolve("node"), Map.of(Setting.SEGMENTS, "4"))) {
      node.await(StatusReport::ready);
      source = new Endpoint(new HostAndPort("127.0.0.1", redis.port()), null, null, null);
      target = new Endpoint(new HostAndPort("127.0.0.1", node.port()), null, null, null);
      run(
          source,
          "config set repl-diskless-sync-delay 0 repl-backlog-size 16384 hz 100;set flushed 1");
      copiesThroughABrokenLink();
      namesEachKindOfDifference();
      stopsWhenTheSourceHasDroppedWrites();
      followsLargeCommands();
    }
  }

  private void copiesThroughABrokenLink() throws IOException {
    LiveImport.Summary summary =
        follow(() -> {
          assertThrows(IOException.class, () -> run(target, "set early 1"));
          run(
              source,
              "flushall;select 2;set gone 1;flushdb;set extended 1 px 300;persist extended;blpop nothing 0.3;client kill type replica;"
                  + "multi;incr n;rpush l a b;lmove l m left left;hset h f v;exec;sadd s a b;spop s;zadd z 1 a;pfadd p a;pfcount p;expire h 1000;"
                  + "xadd x maxlen ~ 5 limit 9 * f v;xgroup create x g 0;xreadgroup group g c streams x >;swapdb 0 2;set other 1;"
                  + "function load #!lua\tname=l\nredis.register_function('f',function()return(7)end)");
        });
    assertEquals(0, summary.differences(), notices::toString);
    assertEquals("1", run(target, "get extended"));
    assertEquals("2", run(target, "incr n"));
    assertEquals("9", run(target, "dbsize"));
    assertEquals("7", run(target, "fcall f 0"));
    assertTrue(run(source, "info stats").contains("sync_partial_ok:1"));
  }

  private void namesEachKindOfDifference() throws IOException {
    LiveImport.Summary summary =
        follow(() -> {
          String owner = run(target, "config get import-hold");
          run(
              target,
              "client setname "
                  + owner
                  + ";del n;set extra 1;set l a;persist h;zadd z 2 a;pfadd p b");
        });
    assertEquals(6, summary.differences());
    assertEquals(
        List.of(
            "extra: only in the target",
            "h: the expiry differs",
            "l: the type differs",
            "n: only in the source",
            "p: the value differs",
            "z: the value differs"),
        notices.stream()
            .filter(line -> line.startsWith("Differs"))
            .map(line -> line.replaceAll("Differs: key \"|\" in database 0", ""))
            .sorted()
            .toList());
  }

  private void stopsWhenTheSourceHasDroppedWrites() throws IOException {
    String flood = ("set big " + "x".repeat(20_000) + ";").repeat(10);
    IOException failure =
        assertThrows(
            IOException.class,
            () -> follow(() -> run(source, "multi;client kill type replica;" + flood + "exec")));
    assertTrue(failure.toString().contains("repl-backlog-size"), failure::toString);
    assertEquals("OK", run(target, "set released 1"));
  }

  private void followsLargeCommands() throws IOException {
    spoolBytes = 64 << 20;
    String big = "x".repeat(9 << 20);
    run(source, "flushall;hset old f " + big);
    LiveImport.Summary summary =
        follow(
            () -> run(source, "rename old new;multi;set s " + big + ";rpush l " + big + ";exec"));
    assertEquals(
        List.of(3L, 0L, 0L), List.of(summary.writes(), summary.omitted(), summary.differences()));
    assertTrue(notices.stream().noneMatch(line -> line.contains("in parts")), notices::toString);
    assertEquals("9437184", run(target, "hstrlen new f"));
  }

  private LiveImport.Summary follow(Step step) throws IOException {
    notices.clear();
    Deque<Step> steps = new ArrayDeque<>(List.of(step));
    Cutover cutover =
        () -> {
          if (!steps.isEmpty() && notices.stream().anyMatch(line -> line.startsWith("Loaded"))) {
            steps.remove().run();
          }
          return Optional.of(Duration.ZERO);
        };
    try (LiveImport job =
        new LiveImport(
            new LiveSettings(
                new SourceAddress(source), List.of(target), data, spoolBytes, true, false, true),
            cutover,
            notices::add)) {
      return job.run();
    }
  }

  /**
   * Runs commands that are separated by semicolons, and returns the last value of the last reply.
   */
  private static String run(Endpoint server, String commands) throws IOException {
    try (RespClient client = RespClient.connect(server, Duration.ofSeconds(10))) {
      Reply last = Reply.NIL;
      for (String command : commands.split(";", -1)) {
        last = client.call(command.split(" ", -1));
      }
      return RespClient.text(last instanceof Reply.Array array ? array.items().getLast() : last);
    }
  }
}
