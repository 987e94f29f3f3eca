package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.ChainSummary;
import io.starling.node.load.LoopMeasure.Change;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CPU utilisation and its booking to segments, on a node with all of its work on loop 0. */
final class SaturationTest {
  private final LoadTracker tracker = new LoadTracker();

  /** By segment, the counts after so many seconds. */
  private final SortedMap<Integer, LongFunction<DemandCount>> counts = new TreeMap<>();

  private final SortedMap<Integer, Double> coordinationCores = new TreeMap<>();
  private double pausedShare;
  private double pacedShare;
  private boolean backlogged;
  private boolean queued;
  private Change lastChange = Change.NONE;

  private NodeLoad run(double cores, int loops, double loopCores, double otherCores) {
    CpuCapacity cpu = CpuCapacity.of(cores, cores, loops, FeatureLevel.LATEST);
    for (long second = 0; second <= 60; second++) {
      long nanos = second * 1_000_000_000;
      List<LoopMeasure> measures = new ArrayList<>(List.of(busyLoop(second, loopCores)));
      while (measures.size() < loops) {
        measures.add(
            new LoopMeasure(
                nanos, 0, 0, 0, 0, List.of(), List.of(), ChainSummary.NONE, new TreeMap<>()));
      }
      tracker.take(
          new Resources(cpu.usable(), 0, 0, 0),
          new MachineReading(
              nanos,
              (long) (nanos * (loopCores + otherCores)),
              0,
              0,
              0,
              DiskTraffic.NONE,
              (long) (nanos * pausedShare),
              cpu.spare()),
          measures,
          new long[LatencyBuckets.BOUNDED + 1]);
    }
    return tracker.load();
  }

  private LoopMeasure busyLoop(long second, double cores) {
    long nanos = second * 1_000_000_000;
    List<SegmentMeasure> segments = new ArrayList<>();
    counts.forEach((segment, count) ->
        segments.add(
            new SegmentMeasure(segment, true, 0, 0, 0, 0, KeyShares.NONE, count.apply(second))));
    SortedMap<Integer, Long> coordinated = new TreeMap<>();
    coordinationCores.forEach((segment, used) -> coordinated.put(segment, (long) (used * nanos)));
    return new LoopMeasure(
        nanos,
        0,
        (long) (nanos * cores),
        0,
        0,
        segments,
        List.of(),
        ChainSummary.NONE,
        new TreeMap<>(),
        coordinated,
        (long) (nanos * pacedShare),
        backlogged,
        queued,
        second == 60 ? lastChange : Change.NONE);
  }

  private void read(int segment, long perSecond, long evaluationNanos) {
    counts.put(
        segment,
        second ->
            new DemandCount(perSecond * second, 0, 0, 0, 0, 0, 0)
                .withEvaluatedNanos(evaluationNanos * perSecond * second));
  }

  private SegmentUse use(int index) {
    return tracker.load().segments().get(index).recent();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a full loop beside an idle core, 2, 1, 0.98, 0.02, 0.98",
    "compilation on a spare core, 2, 1, 0.2, 0.9, 0.2",
    "other threads within a small quota, 0.5, 1, 0.3, 0.2, 1",
    "other threads beyond the spare part of a quota, 1.5, 1, 0.6, 0.8, 0.9",
    "one full loop of eight, 16, 8, 1, 0.1, 1"
  })
  void utilisationMeansSaturation(
      String name, double cores, int loops, double loopCores, double otherCores, double expected) {
    assertEquals(
        expected, run(cores, loops, loopCores, otherCores).utilisation().cpu(), 1e-3, name);
  }

  @Test
  void aLoopThatStopsOnlyForGarbageCollectionIsFull() {
    pausedShare = 0.25;
    assertEquals(1, run(2, 1, 0.75, 0.25).utilisation().cpu(), 1e-3);
  }

  @Test
  void capacityIsThatOfOlderNodesUntilTheUpgradeIsFinalized() {
    assertEquals(new CpuCapacity(16, 0), CpuCapacity.of(16, 2, 8, FeatureLevel.DATA_TYPES));
    assertEquals(new CpuCapacity(8, 8), CpuCapacity.of(16, 16, 8, FeatureLevel.ELASTIC));
    assertEquals(new CpuCapacity(2, 0), CpuCapacity.of(16, 2, 8, FeatureLevel.ELASTIC));
  }

  @ParameterizedTest
  @CsvSource({"DROP, 1000", "NONE, 41118"})
  void theRecentDemandBeginsAnewAfterADrop(Change change, double expected) {
    lastChange = change;
    counts.put(
        0,
        second ->
            new DemandCount(Math.min(second, 59) * 49_000 + second * 1_000, 0, 0, 0, 0, 0, 0));
    run(1, 1, 0.5, 0);
    assertEquals(expected, use(0).demand().commands(), 1);
  }

  @Test
  void aLoopThatHasJustBecomeFullReportsNoRoom() {
    lastChange = Change.RISE;
    read(0, 50_000, 0);
    assertEquals(new LatestLoad(1, 0.4f, false), run(1, 1, 0.5, 0).loops().getFirst().latest());
  }

  @Test
  void norDoesOneThatOtherWorkKeepsFromItsRequests() {
    backlogged = true;
    read(0, 50_000, 0);
    assertEquals(new LatestLoad(1, 0.4f, false), run(1, 1, 0.2, 0.8).loops().getFirst().latest());
  }

  @Test
  void reportsEachLoop() {
    read(2, 50_000, 0);
    assertEquals(
        List.of(new LoopLoad(0.5f, 0.5f, new LatestLoad(0.5f, 0.4f, false)), new LoopLoad(0, 0)),
        run(4, 2, 0.5, 0).loops());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "requests wait for a full loop, true, 100000, 0.34, true",
    "the compiler takes half of the quota, true, 50000, 0.17, true",
    "nothing waits, false, 100000, 0.34, false",
    "the loop gets hardly any CPU time, true, 10000, 0.05, false",
    "other work than requests fills the loop, true, 100, 0.34, false"
  })
  void onlyRequestsSaturateALoop(
      String name, boolean waits, long reads, double cores, boolean expected) {
    backlogged = waits;
    read(0, reads, 0);
    assertEquals(expected, run(0.35, 1, cores, 0).loops().getFirst().latest().saturated(), name);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"the quota is used up, 0.28, true", "the other members are far away, 0.15, false"})
  void aQueueSaturatesALoopThatIsNearItsLimit(String name, double cores, boolean expected) {
    queued = true;
    read(0, 100_000, 0);
    assertEquals(expected, run(0.35, 1, cores, 0).loops().getFirst().latest().saturated(), name);
  }

  @Test
  void aFewScriptsOutweighManyReads() {
    read(0, 100, 7_000_000);
    read(1, 100_000, 0);
    run(2, 1, 0.9, 0);
    assertEquals(0.7, use(0).here().cpu(), 0.01);
    assertEquals(0, use(0).asBackup().cpu());
    assertEquals(0.2, use(1).here().cpu(), 0.01);
    assertEquals(1.4, tracker.price(0, new Demand(200, 0, 0, 0, 0, 0, 0)).here().cpu(), 0.01);
  }

  @Test
  void anIdleSegmentsScriptsArePricedFromTheHistory() {
    read(0, 0, 0);
    run(2, 1, 0, 0);
    Demand recorded = WorkCost.restore(new Demand(100, 0, 0, 0, 0, 0, 0), 0.7);
    assertEquals(0.7, tracker.price(0, recorded).here().cpu(), 0.01);
  }

  @Test
  void coordinationIsBookedToLocalSegmentsInEitherRole() {
    read(0, 100, 0);
    read(1, 100_000, 0);
    coordinationCores.put(0, 0.3);
    coordinationCores.put(7, 0.3);
    run(2, 1, 0.9, 0);
    assertEquals(0.6, use(0).here().cpu(), 0.01);
    assertEquals(0.6, use(0).asBackup().cpu(), 0.01);
    assertEquals(0.3, use(1).here().cpu(), 0.01);
  }

  @Test
  void slowCommandsThatFillALoopAreBookedInFull() {
    read(0, 3_000, 0);
    assertEquals(0.3, run(0.375, 1, 0.3, 0.05).movable().cpu(), 0.01);
  }

  @Test
  void aLoopThatAlwaysMakesScriptsWaitIsFull() {
    read(0, 100, 5_000_000);
    read(1, 50_000, 0);
    pacedShare = 1;
    assertEquals(1, run(2, 1, 0.6, 0).utilisation().cpu(), 1e-3);
    assertEquals(0.9, use(0).here().cpu(), 0.01);
    assertEquals(0.1, use(1).here().cpu(), 0.01);
  }

  @Test
  void aCheaperWorkloadInThePastDoesNotHideAFullLoop() {
    counts.put(
        0,
        second ->
            new DemandCount(20_000 * second + 500_000 * Math.min(second, 40), 0, 0, 0, 0, 0, 0));
    assertEquals(1, run(2, 1, 1, 0).movable().cpu(), 0.05);
  }

  @Test
  void aDeclaredCapacityDoesNotHideOneFullLoopOfSeveral() {
    assertEquals(1, LoopLoad.capacityCores(16, 8));
  }
}
