package io.starling.node.dimensions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.dimensions.TrackedValues.Saved;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class DimensionTrackerTest {
  private final TrackedCluster cluster = new TrackedCluster();

  private double rate(String tenant) {
    DimensionsReport.Value value = cluster.tenant(tenant);
    return value.readsPerSecond() + value.writesPerSecond();
  }

  @Test
  void addsUpAllNodesAndForecasts() {
    cluster.setRate("a", 0, 2_000);
    cluster.setRate("a", 1, 2_000);
    cluster.setRate("b", 2, 1_000);
    cluster.run(1_800);
    DimensionsReport.Value a = cluster.tenant("a");
    assertEquals(3_000, a.readsPerSecond(), 200);
    assertEquals(1_000, a.writesPerSecond(), 120);
    assertEquals(0.8, a.share(), 0.03);
    assertEquals("steady", a.trend());
    assertEquals(4_000, a.forecast().expected(), 200);
    assertTrue(a.forecast().low() < 4_000 && a.forecast().high() > 4_000, a::toString);

    cluster.announce("tenant=a", 600, 3_600, 3);
    cluster.run(5);
    assertEquals(12_000, cluster.tenant("a").forecast().expected(), 600);
  }

  @Test
  void findsTheTopValueAmongMillionsInBoundedMemory() {
    for (int i = 1; i <= 2_000_000; i++) {
      String tenant = i % 100 == 0 ? "top" : Integer.toString(i);
      cluster.samplers.get(i % 3).sampled(i % 3, ("t:" + tenant + ":p:1").getBytes(UTF_8), false);
      if (i % 100_000 == 0) {
        cluster.run(5);
        assertTrue(
            cluster.trackers.getFirst().values().of("tenant").size() <= TrackedValues.VALUES_MAX);
      }
    }
    assertEquals(1, cluster.report().dimensions().getFirst().values().size());
    assertEquals(0.01, cluster.tenant("top").share(), 0.0001);
  }

  @Test
  void reportsRealChangesButNeitherNoiseNorAnnouncedEvents() {
    List.of("up", "down", "flat", "announced").forEach(each -> cluster.setRate(each, 0, 300));
    cluster.setRate("small", 1, 5);
    cluster.run(4 * 3_600);
    long change = cluster.now;
    cluster.announce("tenant=announced", 0, 600, 3);
    cluster.setRate("announced", 0, 900);
    cluster.setRate("up", 0, 900);
    cluster.setRate("down", 0, 0);
    cluster.run(180);
    assertEquals(
        List.of("rising", "falling", "steady", "steady"),
        Stream.of("up", "down", "flat", "small")
            .map(each -> cluster.tenant(each).trend())
            .toList());
    for (String tenant : List.of("up", "down")) {
      assertEquals(
          List.of(change),
          cluster.tenant(tenant).anomalies().stream()
              .map(DimensionsReport.Anomaly::atMillis)
              .toList());
    }
    for (String tenant : List.of("flat", "small", "announced")) {
      assertEquals(List.of(), cluster.tenant(tenant).anomalies(), tenant);
    }
  }

  @Test
  void aMoveAndAFailoverAreNeitherTrendNorAnomaly() {
    cluster.setRate("a", 0, 1_000);
    cluster.run(4 * 3_600);
    cluster.primaries[0] = 1;
    cluster.run(10);
    assertEquals("steady", cluster.tenant("a").trend());

    cluster.down.add(1);
    cluster.run(60);
    assertFalse(cluster.report().complete());
    assertEquals("unknown", cluster.tenant("a").trend());
    Arrays.fill(cluster.primaries, 2);
    cluster.run(10);
    for (int step = 0; step < 24; step++) {
      cluster.run(5);
      assertEquals("steady", cluster.tenant("a").trend());
    }
    assertEquals(1_000, rate("a"), 120);
    assertEquals(List.of(), cluster.tenant("a").anomalies());
  }

  @Test
  void anIdleValueKeepsItsHistoryWhileOthersComeAndGo() {
    cluster.setRate("daytime", 0, 1_000);
    cluster.run(600);
    cluster.setRate("daytime", 0, 0);
    IntStream.range(0, 200).forEach(i -> cluster.setRate("n" + i, 1, 20));
    cluster.run(600);
    assertTrue(cluster.tenant("daytime").usualPerSecond() > 200);
  }

  @Test
  void aFactorFollowsTheShareThroughAMoveAndDuringTheEvent() {
    cluster.setRate("42", 0, 1_000);
    cluster.setRate("other", 0, 3_000);
    cluster.setRate("42", 1, 1_000);
    cluster.setRate("other", 2, 1_000);
    cluster.announce("tenant=42", 120, 3_600, 3);
    cluster.run(5);
    long edition = cluster.trackers.getFirst().segmentEvents().edition();
    cluster.run(115);
    assertNotEquals(edition, cluster.trackers.getFirst().segmentEvents().edition());
    assertArrayEquals(new double[] {3}, cluster.factors(1), 0.01);
    assertArrayEquals(new double[0], cluster.factors(2));

    cluster.primaries[0] = 2;
    assertArrayEquals(new double[] {1.5}, cluster.factors(0), 0.03);
    cluster.setRate("42", 0, 3_000);
    cluster.run(900);
    assertArrayEquals(new double[] {1.5}, cluster.factors(0), 0.03);

    assertEquals(1, cluster.events.takeBack("sale", cluster.now));
    cluster.run(5);
    assertArrayEquals(new double[0], cluster.factors(0));
  }

  @Test
  void anEventMayNameAValueOutsideTheTop() {
    IntStream.range(0, 200).forEach(i -> cluster.setRate("n" + i, i % 20, 100));
    cluster.setRate("small", 0, 20);
    cluster.announce("tenant=small", 3_600, 600, 52);
    cluster.run(400);
    assertArrayEquals(new double[] {2}, cluster.factors(0), 0.15);
    assertEquals(0, cluster.tenant("small").segments().getFirst().segment());
  }

  @Test
  void overlappingEventsAddWithinADimensionAndMultiplyAcrossThem() {
    cluster.setRate("a", 0, 2_000);
    cluster.setRate("b", 0, 2_000);
    cluster.announce("tenant=a", 600, 300, 3);
    cluster.announce("tenant=b", 700, 200, 3);
    cluster.announce("product=1", 800, 100, 2);
    cluster.run(120);
    assertArrayEquals(new double[] {2, 3, 6}, cluster.factors(0), 0.05);
  }

  @Test
  void translatesOnlyThePeriodsThatAreAskedFor() {
    cluster.setRate("a", 0, 1_000);
    IntStream.rangeClosed(1, 10).forEach(i -> cluster.announce("tenant=a", 600 * i, 60, 3));
    cluster.run(60);
    SegmentEvents events = cluster.trackers.getFirst().segmentEvents();
    List<KnownEvent> all = events.of(0);
    assertEquals(10, all.size());
    long from = all.get(2).toMillis();
    long until = all.get(5).fromMillis();
    assertEquals(all.subList(3, 6), events.of(0, from, until));
    assertEquals(all.subList(2, 5), events.of(0, from - 1, until - 1));
    assertEquals(List.of(), events.of(0, all.getLast().toMillis(), Long.MAX_VALUE));
  }

  @Test
  void learnsAnUndeclaredFactorFromTheValuesOwnHistory() {
    announceSecondSale("a", 0, 4);
    announceSecondSale("b", 1, 2);
    cluster.run(30);
    assertArrayEquals(new double[0], cluster.factors(0));
    for (var each : cluster.trackers.getFirst().seenEffects()) {
      assertTrue(cluster.events.noteSeen(each.kind(), each.target(), each.effect()));
    }
    cluster.run(5);
    assertEquals(4, cluster.factors(0)[1], 0.6);
    assertEquals(2, cluster.factors(1)[1], 0.3);
  }

  private void announceSecondSale(String tenant, int segment, double firstFactor) {
    long hour = 3_600_000;
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    for (int ago = 14 * 24; ago > 0; ago--) {
      double rate = ago <= 72 && ago > 60 ? 100 * firstFactor : 100;
      history.add(
          new Sample<SegmentQuantity>().of(3_600).with(SegmentQuantity.READS, 3_600 * rate),
          cluster.now - (ago - 1) * hour);
    }
    DimensionTracker tracker = cluster.trackers.getFirst();
    tracker
        .values()
        .restore(new Saved("tenant", tenant, HistoryCodec.encode(history, 0)), cluster.now);
    cluster.announce("tenant=" + tenant, -72 * 3_600, 12 * 3_600, KnownEvent.UNKNOWN);
    cluster.announce("tenant=" + tenant, 3_600, 600, KnownEvent.UNKNOWN);
    cluster.setRate(tenant, segment, 100);
  }
}
