package io.starling.node.cli.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.LayoutReport;
import io.starling.node.cli.Screen;
import io.starling.node.cli.backup.BackupCommand;
import io.starling.node.cli.backup.RestoreCommand;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XReadParams;
import redis.clients.jedis.resps.ScanResult;

/** Changes the layout of three real nodes through the command line, while clients work. */
@Tag("long")
class LayoutIT {
  private static final int KEYS = 3_000;
  private static final String COUNT = "return redis.call('incr', ARGV[1])";

  @TempDir private Path directory;
  private volatile boolean stopped;

  @Test
  void clientsNoticeNeitherGroupsNorSplitsNorMerges() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (RealNode first =
            RealNode.found(
                directory.resolve("first"),
                Map.of(Setting.SEGMENTS, "2", Setting.LEARN_GROUPS, "no"));
        RealNode second =
            first.join(directory.resolve("second"), Map.of(Setting.LEARN_GROUPS, "no"));
        RealNode third =
            first.join(directory.resolve("third"), Map.of(Setting.LEARN_GROUPS, "no"));
        Jedis client = first.client()) {
      for (RealNode node : List.of(first, second, third)) {
        node.awaitReady(3);
      }
      fill(client);
      List<Future<?>> working =
          List.of(
              threads.submit(() -> repeat(second, LayoutIT::countInOrder)),
              threads.submit(() -> repeat(third, LayoutIT::scanAll)),
              threads.submit(() -> countThroughSlots(first)));
      Future<?> popped =
          threads.submit(() -> once(second, own -> own.blpop(0, "q:a", "q:b", "q:c", "q:d")));
      Future<?> read =
          threads.submit(() ->
              once(
                  third,
                  own ->
                      own.xread(
                              XReadParams.xReadParams().block(0),
                              Map.of("q:stream", new StreamEntryID(0, 1)))
                          .size()));

      for (String order :
          List.of("split 0", "group q:", "split 1 --at 9000", "ungroup q:", "merge 2 --into 0")) {
        run(third, order);
        awaitEvent(
            third, "finished: " + (order.startsWith("ungroup") ? "remove" : order.substring(0, 5)));
      }

      client.rpush("q:d", "job");
      client.xadd("q:stream", StreamEntryID.NEW_ENTRY, Map.of("a", "b"));
      stopped = true;
      for (Future<?> each : working) {
        each.get(30, TimeUnit.SECONDS);
      }
      assertEquals(List.of("q:d", "job"), popped.get(10, TimeUnit.SECONDS));
      assertEquals(1, read.get(10, TimeUnit.SECONDS));
      assertFilled(client);
      assertTrue(run(third, "").contains("segments: 4"));
      assertEquals(List.of(), new AdminClient(first.admin()).status(true).obstacles());
      backUpFlushAndRestore(client);
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void refusesWhatCannotBeDoneWithAReason() throws Exception {
    try (RealNode node =
        RealNode.found(directory, Map.of(Setting.SEGMENTS, "2", Setting.REPLICAS, "1"))) {
      node.awaitReady(1);
      run(node, "group q:");
      Map.of(
              "group q:x",
              "overlaps group 'q:'",
              "group {a}",
              "braces",
              "ungroup r:",
              "no group",
              "split 7",
              "no segment 7",
              "split 0 --at 0",
              "both parts",
              "merge 0 --into 0",
              "itself",
              "merge 1 --into 0",
              "home of a key group",
              "cancel 0",
              "not being split")
          .forEach((order, reason) -> {
            String printed =
                assertThrows(AssertionError.class, () -> run(node, order)).getMessage();
            assertTrue(printed.contains(reason), printed);
          });
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  void aSegmentThatLosesItsHalfOfATransferGivesUpTheKeysAgain(int source, int target)
      throws Exception {
    Path data = directory.resolve("second");
    Path older = directory.resolve("older");
    try (RealNode first =
            RealNode.found(
                directory.resolve("first"), Map.of(Setting.SEGMENTS, "2", Setting.REPLICAS, "1"));
        RealNode second = first.join(data, Map.of());
        Jedis outdated = first.client()) {
      second.awaitReady(2);
      second.await(status ->
          status.segments().stream().anyMatch(it -> it.primary().equals(status.nodeId())));
      new AdminClient(first.admin()).act("cluster/pause-moves", Map.of(), null);
      first.takeOver(target);
      second.takeOver(source);
      fill(outdated);
      stop(second);
      copy(data, older);
      try (RealNode again = second.restart()) {
        again.awaitReady(2);
        run(first, "merge " + source + " --into " + target);
        awaitEvent(first, "finished: merge");
      }
      Files.move(data, directory.resolve("lost"));
      Files.move(older, data);

      try (RealNode behind = second.restart()) {
        // The only copy went back in time, so it stays closed until its loss is accepted.
        behind.await(status -> status.obstacles().toString().contains("lost all copies"));
        new AdminClient(behind.admin()).act("accept-loss", Map.of("all", "true"), null);
        behind.awaitReady(2);

        awaitEvent(first, "restored the layout of segment " + source);

        assertEquals(KEYS + 4, outdated.dbSize());
        assertFilled(outdated);
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  private static void stop(RealNode node) {
    node.close();
  }

  private static void awaitEvent(RealNode node, String start) throws InterruptedException {
    RealNode.await(
        start,
        () -> LayoutReport.fetch(new AdminClient(node.admin()), null).events(),
        events -> !events.isEmpty() && events.getFirst().what().startsWith(start));
  }

  private void backUpFlushAndRestore(Jedis client) {
    String port = client.configGet("port").get("port");
    String file = directory.resolve("backup").toString();
    long keys = client.dbSize();
    execute(new BackupCommand(), file, "--port", port);
    client.flushAll();
    assertEquals(0, client.dbSize());
    execute(new RestoreCommand(), file, "--port", port);
    assertEquals(keys, client.dbSize());
    assertFilled(client);
  }

  private static void fill(Jedis client) {
    try (Pipeline pipeline = client.pipelined()) {
      for (int i = 0; i < KEYS; i++) {
        pipeline.set("q:key:" + i, "value " + i, new SetParams().ex(3_600));
        pipeline.rpush("q:list:" + i % 4, "element " + i + "x".repeat(400));
      }
    }
  }

  private static void assertFilled(Jedis client) {
    assertEquals(
        IntStream.range(0, KEYS).mapToObj(i -> "value " + i).toList(),
        client.mget(IntStream.range(0, KEYS).mapToObj(i -> "q:key:" + i).toArray(String[]::new)));
    for (int i = 0; i < 4; i++) {
      assertEquals(KEYS / 4, Set.copyOf(client.lrange("q:list:" + i, 0, -1)).size());
      assertEquals(3_400.0, (double) client.ttl("q:key:" + i), 200.0);
    }
  }

  /** The last script leaves the group of its declared key, after many have stayed. */
  private static void countInOrder(Jedis client) {
    try (Pipeline pipeline = client.pipelined()) {
      List<Object> expected = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        String key =
            i == 29 && ThreadLocalRandom.current().nextInt(8) == 0 ? "outside" : "q:count:" + i;
        pipeline.set(key, "0");
        pipeline.incr(key);
        pipeline.eval(COUNT, List.of("q:count:" + i), List.of(key));
        pipeline.incr(key);
        pipeline.get(key);
        expected.addAll(List.of("OK", 1L, 2L, 3L, "3"));
      }
      assertEquals(expected, pipeline.syncAndReturnAll());
    }
  }

  private static void scanAll(Jedis client) {
    Set<String> found = new TreeSet<>();
    String cursor = "0";
    do {
      ScanResult<String> page = client.scan(cursor, new ScanParams().match("q:key:*").count(200));
      found.addAll(page.getResult());
      cursor = page.getCursor();
    } while (!cursor.equals("0"));
    assertEquals(KEYS, found.size());
    assertEquals(KEYS, client.keys("q:key:*").size());
  }

  private void countThroughSlots(RealNode node) {
    int port =
        once(
            node, client -> Integer.parseInt(client.configGet("cluster-port").get("cluster-port")));
    try (RedisClusterClient cluster =
        RedisClusterClient.create(new HostAndPort("127.0.0.1", port))) {
      for (int i = 0; !stopped; i++) {
        assertEquals(i / 50 + 1, cluster.incr("q:slots:" + i % 50));
      }
    }
  }

  private void repeat(RealNode node, Consumer<Jedis> round) {
    try (Jedis client = node.client()) {
      while (!stopped) {
        round.accept(client);
      }
    }
  }

  private static <T> T once(RealNode node, Function<Jedis, T> call) {
    try (Jedis client = node.client()) {
      return call.apply(client);
    }
  }

  private static String run(RealNode node, String words) {
    return execute(new LayoutCommand(), (words + " --admin " + node.admin()).strip().split(" "));
  }

  private static String execute(Object command, String... words) {
    Screen screen = new Screen();
    assertEquals(0, screen.run(command, words), screen::toString);
    return screen.out.toString();
  }
}
