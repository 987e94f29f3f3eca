package io.starling.node.control.outlook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;
import io.starling.node.load.Demand;
import io.starling.node.load.KeyShares;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutlookTrackerTest {
  private static final Resources CAPACITY = new Resources(10, 0, 0, 0);
  private static final List<Duration> HORIZONS =
      List.of(Duration.ofMinutes(5), Duration.ofHours(1));
  private final OutlookTracker tracker = new OutlookTracker(HORIZONS);
  private final SplittableRandom random = new SplittableRandom(1);
  private int segments = 10;
  private SegmentForecast forecast = SegmentForecast.NONE;
  private long second;

  private void run(int seconds, IntToDoubleFunction cores) {
    for (int i = 0; i < seconds; i++) {
      List<SegmentLoad> loads = new ArrayList<>();
      for (int segment = 0; segment < segments; segment++) {
        SegmentUse use =
            new SegmentUse(
                Demand.NONE, new Resources(cores.applyAsDouble(segment), 0, 0, 0), Resources.NONE);
        loads.add(
            new SegmentLoad(
                segment, true, 0, 0, KeyShares.NONE, 0, List.of(), use, use, List.of()));
      }
      tracker.update(CAPACITY, loads, segment -> forecast, ++second * 1_000_000_000);
    }
  }

  private double level() {
    return tracker.total().mean(0, 0);
  }

  @Test
  void followsALevelShiftInThreeSecondsButNotAShorterBurst() {
    run(300, segment -> random.nextDouble(0.45, 0.55));
    run(2, segment -> 0.9);
    assertEquals(5, level(), 0.5);
    run(1, segment -> 0.9);
    assertEquals(9, level(), 1e-9);
  }

  @Test
  void aRiseIsPricedAtItsMarginalCostAndKeptUntilTheLevelCanShowIt() {
    forecast =
        new SegmentForecast(
            List.of(new Prediction(41, 0, 0)), SegmentForecast.NONE.perCommand(), 0.1);
    run(30, segment -> 0.1);
    assertEquals(1 + 40 * 0.1, tracker.total().mean(1, 0), 1e-9);
    assertFalse(tracker.hasRiseBegunWithin(Duration.ofSeconds(3)));
    forecast = SegmentForecast.NONE;
    run(3, segment -> 0.1);
    assertTrue(tracker.hasRiseBegunWithin(Duration.ofSeconds(3)));
    run(26, segment -> 0.1);
    assertFalse(tracker.hasRiseBegunWithin(Duration.ofSeconds(3)));
    assertEquals(5, tracker.total().mean(1, 0), 1e-9);
    run(1, segment -> 0.1);
    assertEquals(1, tracker.total().mean(1, 0), 1e-9);
  }

  /** Ten writes a second are forecast to become 5,010, and do so before the minute ends. */
  @ParameterizedTest
  @CsvSource({"5010, 5010", "3000, 5010", "8000, 8000"})
  void aRiseThatHasBegunDoesNotCountTwice(double measured, double expected) {
    forecast =
        new SegmentForecast(
            List.of(new Prediction(1, 5_000, 0)), writes(1, true), 1, List.of(), 10);
    runWrites(30, 10);
    double perWrite = level() / 10;
    assertEquals(5_010, tracker.total().mean(1, 0) / perWrite, 1);
    assertFalse(tracker.hasRiseBegunWithin(Duration.ofSeconds(30)));

    tracker.loadDropped();
    runWrites(5, measured);
    assertEquals(measured, level() / perWrite, 1);
    assertEquals(expected, tracker.total().mean(1, 0) / perWrite, 1);
  }

  private void runWrites(int seconds, double perSecond) {
    SegmentUse use = writes(perSecond, true);
    SegmentLoad load =
        new SegmentLoad(0, true, 0, 0, KeyShares.NONE, 0, List.of(), use, use, List.of());
    for (int i = 0; i < seconds; i++) {
      tracker.update(CAPACITY, List.of(load), _ -> forecast, ++second * 1_000_000_000);
    }
  }

  /** Ten writes a second become 5,010, and each costs a backup 10 microseconds when it is alone. */
  @ParameterizedTest
  @CsvSource({
    "learned, true", "learned, false",
    "factor, true", "factor, false",
    "rate, true", "rate, false"
  })
  void aBackupsPartOfASurgeOfWritesIsPricedInGroups(String cause, boolean primary) {
    SegmentUse one = writes(1, primary);
    forecast =
        switch (cause) {
          case "learned" -> new SegmentForecast(List.of(new Prediction(1, 5_000, 0)), one);
          case "factor" -> new SegmentForecast(List.of(new Prediction(501, 0, 0)), one);
          default -> new SegmentForecast(List.of(), one, 1, List.of(writes(5_000, true)));
        };
    SegmentUse use = writes(10, primary);
    SegmentLoad load =
        new SegmentLoad(0, primary, 0, 0, KeyShares.NONE, 0, List.of(), use, use, List.of());
    while (second < 30) {
      tracker.update(CAPACITY, List.of(load), segment -> forecast, ++second * 1_000_000_000);
    }
    assertEquals(0.46 * 5_010e-5, tracker.of(0, /* asBackup= */ true).mean(1, 0), 5e-4);
  }

  @Test
  void theReadsOfASurgeAtABackupKeepTheirPrice() {
    Resources each = new Resources(1e-5, 0, 0, 0);
    SegmentUse one = new SegmentUse(new Demand(0.9, 0, 0.1, 0, 0, 0, 0), each, each);
    forecast = new SegmentForecast(List.of(new Prediction(1, 50_000, 0)), one);
    SegmentUse use = writes(10, false);
    SegmentLoad load =
        new SegmentLoad(0, false, 0, 0, KeyShares.NONE, 0, List.of(), use, use, List.of());
    while (second < 30) {
      tracker.update(CAPACITY, List.of(load), segment -> forecast, ++second * 1_000_000_000);
    }
    assertEquals(45_000e-5 + 0.46 * 5_010e-5, tracker.of(0, /* asBackup= */ true).mean(1, 0), 1e-3);
  }

  private static SegmentUse writes(double perSecond, boolean primary) {
    Resources asBackup = new Resources(perSecond * 1e-5, 0, 0, 0);
    return primary
        ? new SegmentUse(
            new Demand(0, perSecond, 0, 0, 0, 0, 0),
            new Resources(perSecond * 2e-5, 0, 0, 0),
            asBackup)
        : new SegmentUse(new Demand(0, 0, perSecond, 0, 0, 0, 0), asBackup, asBackup);
  }

  @Test
  void aPeerWithOtherHorizonsOrAnOlderReleaseIsUnderstood() {
    Resources used = new Resources(3, 0, 0, 0);
    LoadReport old =
        new LoadReport(CAPACITY, used, used, 0, 0, List.of(new LoadAhead(3600, 2, 0, 4, 0)));
    assertEquals(3, ReportedOutlook.decode(old, HORIZONS, 0).mean(0, 0));
    assertEquals(5, ReportedOutlook.decode(old, HORIZONS, 0).mean(2, 0));
    run(10, segment -> 0.7);
    assertEquals(
        7,
        ReportedOutlook.decode(old.withOutlook(tracker.report()), List.of(Duration.ofHours(2)), 0)
            .mean(1, 0),
        1e-6);
  }

  @Test
  void onlyAJumpThatFallsBackQuicklyIsRememberedAsABurst() {
    run(100, segment -> 0.5);
    run(100, segment -> 0.9);
    run(100, segment -> 0.5);
    assertFalse(tracker.isBursty());
    run(20, segment -> 0.9);
    run(20, segment -> 0.5);
    assertTrue(tracker.isBursty());
    run(3700, segment -> 0.5);
    assertFalse(tracker.isBursty());
  }

  @Test
  void aBackupPaysLessForEachWriteOfASurge() {
    Resources cores = new Resources(0.001, 0, 0, 0);
    SegmentUse use = new SegmentUse(new Demand(0, 10, 0, 0, 0, 0, 0), cores, cores);
    SegmentLoad load =
        new SegmentLoad(0, true, 0, 0, KeyShares.NONE, 0, List.of(), use, use, List.of());
    forecast =
        new SegmentForecast(
            List.of(new Prediction(1_000, 0, 0)), SegmentForecast.NONE.perCommand());

    tracker.update(CAPACITY, List.of(load), segment -> forecast, 1);

    assertEquals(1, tracker.of(0, false).mean(1, 0), 0.01);
    assertEquals(0.43, tracker.of(0, true).mean(1, 0), 0.01);
  }
}
