package io.starling.node.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.scaling.DemandHistory;
import io.starling.forecast.scaling.ScalingRule;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.MoveDeadline;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceLimit;
import io.starling.gossip.status.PaceReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.ScalingReport;
import io.starling.gossip.status.Utilisation;
import io.starling.node.admin.ScaleReport;
import io.starling.node.control.scaling.EventMix;
import io.starling.node.events.RateSchedule;
import io.starling.node.load.RequestPrices;
import io.starling.node.rpc.CallMessage;
import io.starling.node.scaling.ScaleAdvisor.Members;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Four nodes with one core, and 100 bytes each of memory and disk. They may be used to 80%. */
class ScaleAdvisorTest {
  private static final long MINUTE = 60_000;
  private static final ScalingRule RULE =
      new ScalingRule(Duration.ofMinutes(10), Duration.ofMinutes(1), 0.9, 0.8, 3);
  private static final Members ALL = new Members(4, 0, List.of(), false);

  private final ScaleAdvisor advisor = new ScaleAdvisor(RULE);
  private long now = 1_800_000_000_000L;
  private double cpu = 0.3;
  private double backgroundCpu;
  private double memory = 1;
  private double disk = 1;
  private long copies = 1;
  private boolean evicts;
  private float requests;
  private MovesReport moves = MovesReport.NONE;
  private double diskCapacity = 100;
  private List<LoopLoad> loops = List.of();
  private RateSchedule rates = RateSchedule.NONE;
  private double networkCapacity = 1_000;
  private Growth growth = Growth.NONE;
  private ScalingReport scaling = ScalingReport.NONE;

  private ScaleReport after(int seconds, Members members) {
    LoadReport load =
        new LoadReport(
                new Resources(1, 100, diskCapacity, networkCapacity),
                new Resources(cpu + backgroundCpu, memory, disk, 1),
                new Resources(cpu, memory, disk, 1),
                0,
                0)
            .withLoops(loops)
            .withGrowth(new GrowthReport(growth, Growth.NONE));
    NodeReport report =
        new NodeReport(
                new Endpoints("host", 1, 2, 3, 4, "zone"),
                Utilisation.IDLE,
                requests,
                new Holdings(copies, 0, 0, 0, 0, 0),
                NodeLifecycle.STAYS,
                load,
                Reserve.NONE,
                moves,
                HealthReport.SOUND,
                List.of())
            .withScaling(scaling);
    ScaleReport last = null;
    for (int i = 0; i < seconds; i++) {
      now += 1000;
      last =
          advisor.advise(
              new ClusterDemand(Collections.nCopies(4, report), evicts),
              rates,
              RequestPrices.TYPICAL,
              members,
              now);
    }
    return last;
  }

  private int settled() {
    return after(90, ALL).wanted();
  }

  @Test
  void aShortBurstOrdersNoNodeButLastingLoadDoes() {
    assertEquals(3, settled());
    cpu = 0.95;
    assertEquals(3, after(5, ALL).wanted());
    assertEquals(5, settled());
  }

  @Test
  void saturatedNodesNeedMoreHoweverLittleTheyServe() {
    cpu = 0.5;
    assertEquals(3, settled());
    loops = List.of(new LoopLoad(0.6f, 0.5f, new LatestLoad(0.6f, 0.5f, true)));
    assertEquals(3, after(5, ALL).wanted());
    assertEquals(5, after(45, ALL).wanted());
    backgroundCpu = 0.5;
    assertEquals(5, after(300, ALL).needed());
  }

  @Test
  void fullMemoryNeedsNodesUnlessItIsACache() {
    memory = 99;
    assertEquals(5, settled());
    evicts = true;
    assertEquals(3, settled());
  }

  @Test
  void otherFilesOnTheDiskNeedNoNodes() {
    disk = 90;
    assertEquals(3, settled());
    disk = 95;
    copies = 92;
    assertEquals(5, settled());
  }

  @Test
  void theCostOfFillingANewNodeDoesNotCallForAnother() {
    memory = 95;
    backgroundCpu = 0.7;
    scaling = new ScalingReport(25, List.of());
    assertEquals(4, settled());
  }

  /** A node whose memory grows by 60 bytes a minute, for one minute. */
  private static NodeReport node(
      double cores, double busy, long memory, long used, NodeLifecycle lifecycle) {
    return node("zone", cores, busy, memory, used, lifecycle);
  }

  private static NodeReport node(
      String zone, double cores, double busy, long memory, long used, NodeLifecycle lifecycle) {
    Resources use = new Resources(busy, (double) used, 0, 0);
    LoadReport load =
        new LoadReport(new Resources(cores, (double) memory, 100, 100), use, use, 0, 0)
            .withGrowth(
                new GrowthReport(new Growth(used, memory, List.of(60f), List.of(0f)), Growth.NONE));
    return new NodeReport(
        new Endpoints("host", 1, 2, 3, 4, zone),
        Utilisation.IDLE,
        0,
        Holdings.NONE,
        lifecycle,
        load,
        Reserve.NONE,
        MovesReport.NONE,
        HealthReport.SOUND,
        List.of());
  }

  private ScaleReport settledWith(NodeReport... nodes) {
    ScaleReport last = null;
    for (int i = 0; i < 150; i++) {
      now += 1000;
      last =
          advisor.advise(
              new ClusterDemand(List.of(nodes), false),
              new Members(nodes.length, 0, List.of(), false),
              now);
    }
    return last;
  }

  @Test
  void keepsALargeNodeThatTheOthersCannotDoWithout() {
    NodeReport small = node(1, 0.6, 1000, 0, NodeLifecycle.STAYS);
    ScaleReport advice =
        settledWith(small, small, small, node(1.5, 0.7, 1000, 0, NodeLifecycle.STAYS));
    assertEquals(4, advice.wanted());
    assertEquals("unequal_nodes", advice.reason());
    assertEquals(
        3, settledWith(small, small, small, node(1.5, 0.1, 1000, 0, NodeLifecycle.STAYS)).wanted());
  }

  @Test
  void theSmallestNodeLimitsAClusterInWhichEachHoldsAllData() {
    NodeReport small = node(1, 0, 1000, 970, NodeLifecycle.STAYS);
    NodeReport large = node(1, 0, 9000, 970, NodeLifecycle.STAYS);
    ScaleReport advice = settledWith(small, large, large);
    assertEquals(4, advice.wanted());
    assertEquals(30, advice.full().seconds());
    assertEquals(
        advice.full(),
        settledWith(small, large, large, node(1, 0, 9000, 0, NodeLifecycle.DRAINS)).full());
    advice = settledWith(small, large, large, node(1, 0, 9000, 0, NodeLifecycle.STAYS));
    assertNull(advice.full());
    assertEquals(4, advice.wanted());
  }

  /** Each letter is a node in that zone. A zone's nodes share all data, in percent of one node. */
  private ScaleReport inZones(String layout, int percent) {
    return settledWith(
        layout
            .chars()
            .mapToObj(zone -> {
              long used = 1000L * percent / layout.chars().filter(other -> other == zone).count();
              return node("" + zone, 1, 0, 100_000, used, NodeLifecycle.STAYS);
            })
            .toArray(NodeReport[]::new));
  }

  @Test
  void everyZoneGetsTheNodesThatAllDataNeeds() {
    assertEquals(3, inZones("abc", 70).wanted());
    assertEquals(6, inZones("abc", 85).wanted());
    assertEquals(6, inZones("aabc", 85).wanted());
    assertEquals(7, inZones("aaabc", 85).wanted());
    assertEquals("storage", inZones("aabbcc", 85).reason());
    assertEquals(6, inZones("aabbcc", 85).wanted());
    assertEquals(3, inZones("aabbcc", 70).wanted());
  }

  @Test
  void nodesThatNeverReachTheFullZoneAreNotOrderedForEver() {
    assertEquals(12, inZones("aaaaaaaaaabc", 85).wanted());
  }

  @Test
  void theOutlookCountsAllMeasuredUse() {
    backgroundCpu = 0.6;
    assertEquals(5, after(1, ALL).needs().getFirst().enough());
  }

  @Test
  void lastingOverheadCounts() {
    backgroundCpu = 0.6;
    assertEquals(5, after(130, ALL).wanted());
  }

  @Test
  void growthCountsWithinTheLeadTimeAndGivesTheTimeUntilFull() {
    memory = 55;
    assertNull(after(1, ALL).full());
    growth = new Growth(55, 100, List.of(3f, 30f, 180f), List.of(0f, 0f, 0f));
    ScaleReport advice = after(1, ALL);
    assertEquals(5, advice.wanted());
    assertEquals("storage", advice.reason());
    assertEquals(new ScaleReport.FullReport("memory", 900), advice.full());
  }

  @Test
  void anEventCountsFromOneLeadTimeBeforeItAndOnlyOnce() {
    scaling =
        new ScalingReport(
            0, List.of(new ScalingReport.EventLoad(now + 30 * MINUTE, now + 60 * MINUTE, 3)));
    assertEquals(3, settled());
    assertEquals(3, after(16 * 60 + 30, ALL).needed());
    ScaleReport advice = after(2 * 60, ALL);
    assertEquals(5, advice.wanted());
    assertEquals("event", advice.reason());
    assertEquals(5, after(10 * 60, ALL).wanted());
    cpu = 0.9;
    assertEquals(5, settled());
  }

  @Test
  void aRateCountsWithoutPresentLoadFromOneLeadTimeBeforeItAndOnlyOnce() {
    cpu = 0;
    networkCapacity = 1e9;
    // 1.6 cores on the primaries, and 1 on each of two backups.
    rates =
        new RateSchedule(
            List.of(new RateSchedule.Period(now + 30 * MINUTE, now + 60 * MINUTE, 0, 100_000)));
    assertEquals(3, settled());
    assertEquals(3, after(16 * 60 + 30, ALL).needed());
    ScaleReport advice = after(2 * 60, ALL);
    assertEquals(5, advice.wanted());
    assertEquals("event", advice.reason());
    assertEquals(5, after(11 * 60, ALL).needed());
    cpu = 0.9;
    assertEquals(5, settled());
  }

  @Test
  void anEventOnAPartCountsByThatPartsShareBeforeAndDuringIt() {
    List<KnownEvent> sale = List.of(new KnownEvent("sale", now, now + MINUTE, 5));
    for (long at : List.of(now - 1, now)) {
      EventMix mix = new EventMix(at);
      mix.add(at < now ? 1 : 5, sale);
      mix.add(3, List.of());
      assertEquals(2, mix.nearest(1).getFirst().factor());
    }
  }

  @Test
  void aNodeInMaintenanceNeedsAReplacement() {
    cpu = 0.7;
    assertEquals(5, after(1, new Members(4, 0, List.of("a"), false)).wanted());
  }

  @Test
  void neverAdvisesShrinkingFromIgnorance() {
    assertEquals(4, after(90, new Members(4, 0, List.of(), true)).wanted());
    assertEquals(4, after(50, ALL).wanted());
    assertEquals(3, settled());
    assertEquals(5, after(90, new Members(5, 0, List.of(), false)).wanted());
    assertEquals(5, after(90, new Members(4, 1, List.of(), false)).wanted());
  }

  @Test
  void adoptsOnlyALongerUndamagedHistory() {
    ScaleAdvisor other = new ScaleAdvisor(RULE);
    String empty = other.export();
    assertEquals(3, settled());
    String longer = advisor.export();
    other.adopt(longer);
    other.adopt(empty);
    for (String damaged : List.of("", "1", "x" + longer, longer.substring(0, 999))) {
      assertThrows(IllegalArgumentException.class, () -> other.adopt(damaged));
    }
    assertEquals(longer, other.export());
    assertTrue(longer.length() < CallMessage.TEXT_LENGTH_MAX);
  }

  @Test
  void stopsWaitingForPeersThatNeverSendAHistory() {
    HistorySources sources = new HistorySources(0);
    for (int second = 0; second < 20; second++) {
      assertEquals(
          second < 12,
          sources.next(List.of(new NodeId(0, 1)), second * 1_000_000_000L).isPresent());
      assertEquals(second < 12, sources.isStarting());
    }
  }

  @Test
  void overheadThatHasEndedOrdersNoNode() {
    backgroundCpu = 0.6;
    after(100, ALL);
    backgroundCpu = 0;
    assertEquals(3, after(30, ALL).needed());
  }

  @Test
  void theLeadIncludesTheTimeToFillANode() {
    scaling =
        new ScalingReport(
            0, List.of(new ScalingReport.EventLoad(now + 25 * MINUTE, now + 60 * MINUTE, 3)));
    diskCapacity = 1e12;
    assertEquals(3, after(1, ALL).needed());
    // A fifth of 48 GB, at the assumed 8 MB/s.
    copies = 12_000_000_000L;
    ScaleReport advice = after(1, ALL);
    assertEquals(1200, advice.fillSeconds());
    assertEquals(1800, advice.leadSeconds());
    assertEquals(5, advice.needed());
    copies += 500_000_000;
    assertEquals(1800, after(1, ALL).leadSeconds());
    moves =
        new MovesReport(
            List.of(),
            0,
            0,
            0,
            0,
            false,
            new PaceReport(0, PaceLimit.NONE, 0, 1e8f, 0, 0, MoveDeadline.NONE, List.of()));
    assertEquals(100, after(1, ALL).fillSeconds());
  }

  /**
   * Five days of 4,000 requests a second, tripled daily for an hour that next begins in 30 minutes.
   */
  private void importDailyPeak() {
    List<Float> rates =
        IntStream.range(0, 7200)
            .mapToObj(m -> m % 1440 >= 30 && m % 1440 < 90 ? 12_000f : 4_000f)
            .toList();
    advisor.importRates(
        RequestRates.parse(
            new RequestRates(DemandHistory.GRIDS.getLast(), now - 7200 * MINUTE, rates)
                .toParameters()),
        now);
  }

  @Test
  void importedRequestsPredictAPeakThatTheClusterHasNeverSeen() {
    requests = 1000;
    importDailyPeak();
    assertEquals(3, after(5 * 60, ALL).needed());
    ScaleReport advice = after(18 * 60, ALL);
    assertEquals("forecast", advice.reason());
    assertEquals(5, advice.needed(), 1);
    assertEquals(7223 * MINUTE, (double) advisor.coveredMillis(), MINUTE);
    after(90 * 60, ALL);
    assertTrue(advisor.openImport().isEmpty());
  }

  @Test
  void anImportWaitsForSimilarLoad() {
    requests = 10;
    importDailyPeak();
    ScaleReport advice = after(23 * 60, ALL);
    assertEquals(3, advice.needed());
    assertTrue(advice.explanation().contains("imported history"));
  }

  @Test
  void anImportReplacesNeitherMeasuredNorFutureDemand() {
    long from = now - MINUTE;
    after(120, ALL);
    advisor.importRates(
        new RequestRates(DemandHistory.GRIDS.getLast(), from, List.of(7f, 99f, 99f, 99f, 99f)),
        now);
    assertEquals(7, advisor.openImport().orElseThrow().meanRate());
  }
}
