package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.scaling.DemandHistory;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.forecast.HistoryCommand;
import io.starling.node.cli.forecast.LoggedLoad;
import io.starling.node.scaling.RequestRates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** What real nodes remember of load. */
@Tag("long")
class HistoryOnNodesTest {
  private static final Map<String, String> HOURS = Map.of("segment", "0", "step", "hour");

  private static final Pattern SOME_WRITES =
      Pattern.compile("\"writes/s\",\"values\":\\[[^\\]]*[1-9]");

  @TempDir private static Path sharedData;

  /** For tests that do not disturb each other. */
  private static RealNode shared;

  @TempDir private Path data;

  @BeforeAll
  static void startSharedNode() throws Exception {
    shared = RealNode.found(sharedData, Map.of());
  }

  @AfterAll
  static void stopSharedNode() {
    shared.close();
  }

  /** Whether a history has something to tell of writes. */
  private static boolean knowsWrites(String history) {
    return SOME_WRITES.matcher(history).find();
  }

  private static void writeToAllSegments(RealNode node) {
    try (Jedis client = node.client()) {
      for (int i = 0; i < 100; i++) {
        client.set("k" + i, "v");
      }
    }
  }

  /** A read a second of segment 0, as it is imported. */
  private static String hundredHours() {
    long now = System.currentTimeMillis();
    LoggedLoad log = new LoggedLoad(now);
    for (int hoursAgo = 0; hoursAgo < 100; hoursAgo++) {
      assertTrue(log.add(0, now - hoursAgo * 3_600_000L, 3_600));
    }
    return Base64.getEncoder().encodeToString(log.history(0));
  }

  @Test
  void whoBecomesAMemberKnowsWhatWasBefore() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of())) {
      first.await(StatusReport::ready);
      first.awaitAnswer(
          "history",
          HOURS,
          history -> {
            writeToAllSegments(first);
            return knowsWrites(history);
          });
      try (RealNode second = first.join(data.resolve("2"), Map.of());
          RealNode third = first.join(data.resolve("3"), Map.of())) {
        third.awaitReady(3);
        second.awaitAnswer("history", HOURS, HistoryOnNodesTest::knowsWrites);
        third.awaitAnswer("history", HOURS, HistoryOnNodesTest::knowsWrites);
      }
    }
  }

  @Test
  void aLogIsTakenForWhatWasNotSeen() throws Exception {
    AdminClient client = new AdminClient(shared.admin());
    client.act("history-import", Map.of("segment", "0", "history", hundredHours()), null);
    HistoryReport told = HistoryReport.read(client.act("history", HOURS, null));
    assertEquals("reads/s", told.series().get(0).name());
    assertEquals(1, Objects.requireNonNull(told.series().get(0).values().get(10)), 0.01);
  }

  @Test
  void backupsKnowAnImportedLogAtOnce() throws Exception {
    StringBuilder log = new StringBuilder("time,key,count\n");
    for (int hoursAgo = 100; hoursAgo > 0; hoursAgo--) {
      // The key is in slot 0.
      log.append(Instant.now().minusSeconds(3_600L * hoursAgo)).append(",06S,3600\n");
    }
    Path file = Files.writeString(data.resolve("log.csv"), log);
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of());
        RealNode second = first.join(data.resolve("2"), Map.of());
        RealNode third = first.join(data.resolve("3"), Map.of())) {
      RealNode.await(
          "segment 0 has three copies",
          () -> new AdminClient(first.admin()).status(true).segments().getFirst().members(),
          members -> members.size() == 3);
      CommandLine history =
          new CommandLine(new HistoryCommand()).setCaseInsensitiveEnumValuesAllowed(true);
      assertEquals(0, history.execute("import", "--admin=" + first.admin(), file.toString()));
      for (RealNode node : List.of(first, second, third)) {
        String told = new AdminClient(node.admin()).act("history", HOURS, null);
        Double reads = HistoryReport.read(told).series().getFirst().values().get(10);
        assertEquals(1, Objects.requireNonNull(reads), 0.01);
      }
    }
  }

  @Test
  void whatWasAnnouncedForASegmentIsToldWithItsHistory() throws Exception {
    long now = System.currentTimeMillis();
    KnownEvent sale = new KnownEvent("sale", now + 60_000, now + 120_000, KnownEvent.UNKNOWN);
    try (RealNode node = RealNode.found(data, Map.of())) {
      AdminClient client = new AdminClient(node.admin());
      client.act("history-import", Map.of("segment", "0", "history", hundredHours()), null);
      client.act(
          "event-add",
          Map.of("name", "sale", "from", "" + sale.fromMillis(), "to", "" + sale.toMillis()),
          null);
      HistoryReport told = HistoryReport.read(client.act("history", HOURS, null));
      assertEquals(List.of(sale), told.events().stream().map(HistoryReport.Event::known).toList());
    }
  }

  @Test
  void anEventIsInTheMetadataFileWhenItIsAcknowledged() throws Exception {
    shared.await(StatusReport::ready);
    new AdminClient(shared.admin())
        .act(
            "event-add",
            Map.of("name", "winter-sale", "from", "4102444800000", "to", "4102448400000"),
            null);
    String stored =
        Files.readString(sharedData.resolve("metadata/metadata"), StandardCharsets.ISO_8859_1);
    assertTrue(stored.contains("winter-sale"));
  }

  @Test
  void importedTotalsReachTheScalingAdviceAndSurviveARestart() throws Exception {
    Map<String, String> valid =
        new RequestRates(
                DemandHistory.GRIDS.getLast(),
                System.currentTimeMillis() - 600_000_000,
                Collections.nCopies(RequestRates.STEPS_MAX, 50f))
            .toParameters();
    try (RealNode node = RealNode.found(data, Map.of())) {
      AdminClient client = new AdminClient(node.admin());
      for (String name : valid.keySet()) {
        // The last is NaN as a rate.
        for (String value : List.of("", "-1", "AAA", "f8AAAA==")) {
          Map<String, String> bad = new TreeMap<>(valid);
          bad.put(name, value);
          IOException refused =
              assertThrows(IOException.class, () -> client.act("demand-import", bad, null));
          assertTrue(refused.toString().contains("malformed request rates"), refused::toString);
        }
      }
      client.act("demand-import", valid, null);
    }
    try (RealNode node = RealNode.found(data, Map.of())) {
      RealNode.await(
          "the advice names the import",
          () -> ScaleReport.fetch(new AdminClient(node.admin())).toString(),
          advice -> advice.contains("imported history"));
    }
  }
}
