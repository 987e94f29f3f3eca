package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.scaling.DemandHistory;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.Screen;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

@Tag("long")
class HistoryBackupIT {
  private static final int HOURS = 30;

  @TempDir private Path directory;

  @Test
  void bringsEventsAndLoadHistoryIntoClustersOfOtherShapes() throws Exception {
    try (RealNode first = found("first", 4);
        RealNode second = first.join(directory.resolve("second"), Map.of())) {
      first.awaitReady(2);
      second.awaitReady(2);
      // Only its one member is asked for a segment's history, wherever the balancer has put it.
      second.takeOver(3);
      for (int segment = 0; segment < 4; segment++) {
        Map<String, String> history =
            Map.of("segment", "" + segment, "history", reads(8 << segment));
        act(first, "history-import", history);
        act(second, "history-import", history);
      }
      act(
          first,
          "event-add",
          Map.of("name", "sale", "from", "4102444800000", "to", "4102448400000", "factor", "3"));
      String events = act(first, "events", Map.of());
      assertTrue(run(first, new BackupCommand(), "--json").contains("\"histories\" : 4"));

      act(first, "event-remove", Map.of("name", "sale"));
      run(first, new RestoreCommand(), "--skip-history");
      assertFalse(act(first, "events", Map.of()).contains("sale"));
      assertTrue(run(first, new RestoreCommand(), "--json").contains("\"failedHistories\" : 0"));
      assertEquals(events, act(first, "events", Map.of()));
    }
    try (RealNode first = found("fewer", 2);
        RealNode second = first.join(directory.resolve("other"), Map.of())) {
      first.awaitReady(2);
      second.awaitReady(2);
      second.takeOver(1);
      String restored = run(first, new RestoreCommand());
      assertTrue(restored.contains("added to its neighbours"), restored);
      assertFalse(restored.contains("Warning"), restored);
      second.takeOver(1);
      // Placement may move the segment again.
      double reads =
          RealNode.await(
              "the history",
              () -> readsPerSecond(leads(second, 1) ? second : first, 1),
              found -> found > 0);
      assertEquals(32 + 64, reads, 1);
      RealNode.await(
          "the event", () -> act(second, "events", Map.of()), events -> events.contains("sale"));
    }
    try (RealNode node = found("more", 16)) {
      node.awaitReady(1);
      assertTrue(run(node, new RestoreCommand()).contains("divided evenly"));
      assertEquals(2, readsPerSecond(node, 3), 0.1);
      assertEquals(4, readsPerSecond(node, 4), 0.1);
      assertEquals(16, readsPerSecond(node, 15), 0.2);
    }
  }

  @Test
  void restoresTheDemandAndOnlyWarnsOfWhatItMayNotSend() throws Exception {
    DemandHistory demand = new DemandHistory();
    try (RealNode node = found("source", 1)) {
      node.awaitReady(1);
      try (Jedis client = node.client()) {
        client.set("k", "v");
        client.sendCommand(
            () -> "loadhistory".getBytes(US_ASCII),
            "demand",
            "86400000 " + Base64.getEncoder().encodeToString(demand.encode()));
        for (String subject : List.of("events", "demand", "dimension", "0", "1", "other")) {
          assertThrows(
              JedisDataException.class,
              () -> client.sendCommand(() -> "loadhistory".getBytes(US_ASCII), subject, "junk"),
              subject);
        }
      }
      run(node, new BackupCommand());
    }
    try (RealNode node = found("target", 1);
        Jedis client = node.client()) {
      node.awaitReady(1);
      Map<String, String> halfADay = Map.of("covered", "43200000");
      client.aclSetUser("narrow", "on", ">word", "~*", "+@all", "-loadhistory");
      assertTrue(
          run(node, new RestoreCommand(), "--user=narrow", "--password=word")
              .contains("not restored: the history of total demand: NOPERM"));
      assertEquals("v", client.get("k"));
      assertEquals("", act(node, "demand", halfADay).strip());
      run(node, new RestoreCommand(), "--existing=keep");
      assertTrue(act(node, "demand", halfADay).startsWith("864"));
    }
  }

  private RealNode found(String name, int segments) throws Exception {
    return RealNode.found(
        directory.resolve(name), Map.of(Setting.REPLICAS, "1", Setting.SEGMENTS, "" + segments));
  }

  private static boolean leads(RealNode node, int segment) throws IOException {
    StatusReport status = new AdminClient(node.admin()).status(true);
    return status.segments().get(segment).primary().equals(status.nodeId());
  }

  private static String reads(int perSecond) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    history.add(
        new Sample<SegmentQuantity>()
            .of(HOURS * 3600)
            .with(SegmentQuantity.READS, HOURS * 3600.0 * perSecond),
        System.currentTimeMillis() - 3_600_000);
    return Base64.getEncoder().encodeToString(HistoryCodec.encode(history, 0));
  }

  private static double readsPerSecond(RealNode node, int segment) throws IOException {
    HistoryReport report =
        HistoryReport.read(act(node, "history", Map.of("segment", "" + segment, "step", "hour")));
    List<@Nullable Double> reads =
        report.series().isEmpty() ? List.of() : report.series().getFirst().values();
    return reads.size() < HOURS ? 0 : Objects.requireNonNull(reads.get(HOURS / 2));
  }

  private static String act(RealNode node, String action, Map<String, String> parameters)
      throws IOException {
    return new AdminClient(node.admin()).act(action, parameters, null);
  }

  private String run(RealNode node, Object command, String... options) {
    Screen screen = new Screen();
    String[] arguments =
        Stream.concat(
                Stream.of(directory.resolve("backup").toString(), "--port=" + node.port()),
                Stream.of(options))
            .toArray(String[]::new);
    assertEquals(0, screen.run(command, arguments), screen::toString);
    return screen.out.toString() + screen.err;
  }
}
