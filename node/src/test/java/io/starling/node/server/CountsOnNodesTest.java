package io.starling.node.server;

import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.settings.Setting;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same requests take each path to a segment of its own, and leave the same history. */
@Tag("long")
class CountsOnNodesTest {
  /** With a lease so long that no role passes because four nodes share a process. */
  private static final Map<Setting, String> SETTINGS =
      Map.of(Setting.SEGMENTS, "16", Setting.LEASE, "3s", Setting.LEARN_GROUPS, "no");

  private static final int ROUNDS = 25;
  private static final int READS_PER_ROUND = 4;
  private static final int WRITES = 8;

  /** The rounds last long enough for the backup to get its read leases. */
  private static final long ROUND_MILLIS = 100;

  /** A request is recorded by then, and would be recorded again if it counted twice. */
  private static final long QUIET_MILLIS = 5_000;

  /** No path's counts are taken from it. */
  private static final int SPARE_SEGMENT = 15;

  /** So many of the first routes must be answered by the backup, or they show nothing. */
  private static final int ROUTES_AT_THE_BACKUP = 4;

  @TempDir private Path data;

  private interface Sender {
    void send(LineClient client, List<String> commands) throws IOException;
  }

  private record Route(String name, LineClient reader, LineClient writer, Sender sender) {
    Route(String name, LineClient client, Sender sender) {
      this(name, client, client, sender);
    }
  }

  /** Inline commands never form a run. */
  private static void singly(LineClient client, List<String> commands) throws IOException {
    for (String command : commands) {
      assertSucceeded(client.call(command));
    }
  }

  private static void asRun(LineClient client, List<String> commands) throws IOException {
    client.sendAsArrays(commands);
    for (int i = 0; i < commands.size(); i++) {
      assertSucceeded(client.read());
    }
  }

  private static void asTransaction(LineClient client, List<String> commands) throws IOException {
    List<String> lines = new ArrayList<>(commands);
    lines.addFirst("MULTI");
    lines.add("EXEC");
    assertSucceeded(client.call(lines.toArray(String[]::new)));
  }

  private static void asScripts(LineClient client, List<String> commands) throws IOException {
    singly(
        client,
        commands.stream()
            .map(command ->
                command
                    .replace("GET ", "EVAL_RO \"return redis.call('get', KEYS[1])\" 1 ")
                    .replace("SET ", "EVAL \"return redis.call('set', KEYS[1], ARGV[1])\" 1 "))
            .toList());
  }

  private static Sender acrossSegments(String otherKey) {
    return (client, commands) ->
        singly(
            client,
            commands.stream().map(each -> each.replace("GET ", "MGET " + otherKey + " ")).toList());
  }

  private static void assertSucceeded(String reply) {
    assertTrue(reply.matches("(OK|v)( OK| v)*"), reply);
  }

  @Test
  void everyPathLeavesTheSameCounts() throws Exception {
    try (RealNode primary = RealNode.found(data.resolve("1"), SETTINGS)) {
      primary.await(StatusReport::ready);
      String _ = new AdminClient(primary.admin()).act("pause-moves", Map.of(), null);
      try (RealNode backup = primary.join(data.resolve("2"), SETTINGS);
          RealNode third = primary.join(data.resolve("3"), SETTINGS)) {
        third.awaitReady(3);
        try (RealNode empty = primary.join(data.resolve("4"), SETTINGS)) {
          empty.awaitReady(4);
          compareRoutes(primary, backup, empty);
        }
      }
    }
  }

  private static void compareRoutes(RealNode primary, RealNode backup, RealNode empty)
      throws IOException, InterruptedException {
    StatusReport status = primary.awaitReady(4);
    assertTrue(status.segments().stream().allMatch(each -> each.primary().equals(status.nodeId())));
    List<String> keys = status.segments().stream().map(CountsOnNodesTest::keyOf).toList();
    try (LineClient direct = new LineClient(primary.port());
        LineClient leased = new LineClient(backup.port());
        LineClient stale = new LineClient(backup.clusterPort());
        LineClient forwarded = new LineClient(empty.port())) {
      assertEquals("OK", stale.call("READONLY"));
      Sender spanning = acrossSegments(keys.get(SPARE_SEGMENT));
      List<Route> routes =
          List.of(
              new Route("single, leased", leased, CountsOnNodesTest::singly),
              new Route("run, leased", leased, CountsOnNodesTest::asRun),
              new Route("single, READONLY", stale, direct, CountsOnNodesTest::singly),
              new Route("run, READONLY", stale, direct, CountsOnNodesTest::asRun),
              new Route("transaction, READONLY", stale, direct, CountsOnNodesTest::asTransaction),
              new Route("script, READONLY", stale, direct, CountsOnNodesTest::asScripts),
              new Route("single", direct, CountsOnNodesTest::singly),
              new Route("run", direct, CountsOnNodesTest::asRun),
              new Route("transaction", direct, CountsOnNodesTest::asTransaction),
              new Route("script", direct, CountsOnNodesTest::asScripts),
              new Route("single, forwarded", forwarded, CountsOnNodesTest::singly),
              new Route("run, forwarded", forwarded, CountsOnNodesTest::asRun),
              new Route("transaction, forwarded", forwarded, CountsOnNodesTest::asTransaction),
              new Route("script, at the backup", leased, CountsOnNodesTest::asScripts),
              new Route("across segments", leased, spanning));
      long fromMillis = beginHistories(primary, direct, keys);
      send(routes, keys);
      String metrics = backup.page("/metrics");
      awaitRecorded(primary, routes.size() - 1, System.currentTimeMillis() + QUIET_MILLIS);
      List<String> expected = new ArrayList<>();
      List<String> counted = new ArrayList<>();
      for (int segment = 0; segment < routes.size(); segment++) {
        String name = routes.get(segment).name();
        HistoryReport history = history(primary, segment);
        expected.add(name + ": " + List.of(ROUNDS * READS_PER_ROUND, WRITES));
        counted.add(
            name
                + ": "
                + List.of(
                    sum(history, "reads/s", fromMillis), sum(history, "writes/s", fromMillis)));
      }
      assertEquals(expected, counted);
      for (int segment = 0; segment < ROUTES_AT_THE_BACKUP; segment++) {
        String served = "segment_commands_per_second\\{segment=\"" + segment + "\"} [1-9]";
        assertTrue(Pattern.compile(served).matcher(metrics).find(), routes.get(segment).name());
      }
    }
  }

  /** Writes each key, and returns a time after which the histories have nothing of that. */
  private static long beginHistories(RealNode primary, LineClient client, List<String> keys)
      throws IOException, InterruptedException {
    singly(client, keys.stream().map(key -> "SET " + key + " v").toList());
    return awaitRecorded(primary, SPARE_SEGMENT, System.currentTimeMillis() + QUIET_MILLIS);
  }

  private static void send(List<Route> routes, List<String> keys)
      throws IOException, InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < routes.size(); i++) {
        Route route = routes.get(i);
        route.sender().send(route.reader(), nCopies(READS_PER_ROUND, "GET " + keys.get(i)));
      }
      TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
    }
    for (int i = 0; i < routes.size(); i++) {
      Route route = routes.get(i);
      route.sender().send(route.writer(), nCopies(WRITES, "SET " + keys.get(i) + " v"));
    }
  }

  private static String keyOf(SegmentReport segment) {
    return IntStream.range(0, 10_000)
        .mapToObj(number -> "key" + number)
        .filter(key -> {
          int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
          return segment.firstSlot() <= slot && slot <= segment.lastSlot();
        })
        .findFirst()
        .orElseThrow();
  }

  private static HistoryReport history(RealNode node, int segment) throws IOException {
    Map<String, String> parameters = Map.of("segment", "" + segment, "step", "second");
    return HistoryReport.read(new AdminClient(node.admin()).act("history", parameters, null));
  }

  /** Waits until a history reaches a time, and returns the start of its last second. */
  private static long awaitRecorded(RealNode node, int segment, long millis)
      throws InterruptedException {
    return RealNode.await(
        "the history",
        () -> {
          HistoryReport history = history(node, segment);
          return history.series().isEmpty()
              ? 0L
              : history.startMillis() + 1_000L * (history.series().getFirst().values().size() - 1);
        },
        last -> last >= millis);
  }

  private static long sum(HistoryReport history, String name, long fromMillis) {
    return Math.round(
        history.series().stream()
            .filter(series -> series.name().equals(name))
            .flatMap(series -> series.values().stream())
            .skip((fromMillis - history.startMillis()) / 1_000)
            .mapToDouble(value -> value == null ? 0 : value)
            .sum());
  }
}
