package io.starling.node.control.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.LoadOutlook.Estimate;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MoveDeadline;
import io.starling.gossip.status.MoveDeadline.Cause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceLimit;
import io.starling.gossip.status.PaceReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Utilisation;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.WantedCopy;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Saturated nodes replace a member's copies of 6 GB, which takes 3,000 s without a deadline. A
 * stream runs at the lowest rate of primary, backup and target, which know each other only by their
 * reports.
 */
class MovePacerTest {
  private static final NodeId PRIMARY = new NodeId(0, 1);
  private static final NodeId BACKUP = new NodeId(0, 2);
  private static final NodeId DEPARTING = new NodeId(0, 3);
  private static final NodeId TARGET = new NodeId(0, 4);
  private static final List<NodeId> NEXT = List.of(PRIMARY, BACKUP, TARGET);
  private static final int SEGMENTS = 60;
  private static final long BYTES = 100_000_000;
  private static final int DUE = 200;

  private final TreeMap<NodeId, MovePacer> pacers = new TreeMap<>();
  private final TreeMap<NodeId, NodeReport> reports = new TreeMap<>();
  private final TreeMap<NodeId, Double> windows = new TreeMap<>();
  private MoveKind kind = MoveKind.BALANCE;
  private double lead = Double.POSITIVE_INFINITY;
  private double targetCeiling = 1e9;
  private Runnable eachSecond = () -> {};
  private boolean refused;
  private boolean urgent;
  private int second;
  private double copied;
  private double rate;

  MovePacerTest() {
    NEXT.forEach(node -> pacers.put(node, new MovePacer(node, Duration.ofMillis(600), 0.75)));
    departing(LoadReport.UNKNOWN);
  }

  @Test
  void withoutADeadlineTheEndIsPredictedAndTheRateRemembered() {
    runUntil(100);
    assertEquals(MoveDeadline.NONE, pace().deadline());
    assertEquals(1_400, pace().secondsLeft(), 30);
    assertEquals(5.6e9, (double) pace().remainingBytes(), 5e7);
    runUntil(4_000);
    assertEquals(1_500, second, 5);
    for (int i = 0; i < 10; i++) {
      rate = 0;
      step();
    }
    assertEquals(PaceLimit.NONE, pace().limit());
    assertEquals(4e6, PaceReport.fillRate(reports.values()), 2e4);
    assertEquals(4e6, pace().copyBytesPerSecond(), 1e5);
  }

  @Test
  void missingCopiesMeetTheRepairGoal() {
    kind = MoveKind.FILL;
    assertMeets(Cause.REPAIR);
  }

  @Test
  void soDoThoseOfADegradedNode() {
    kind = MoveKind.DRAIN;
    reports.put(DEPARTING, report(NodeLifecycle.AILS, LoadReport.UNKNOWN, MovesReport.NONE));
    assertMeets(Cause.REPAIR);
  }

  @Test
  void aDrainEndsBeforeTheWindow() {
    eachSecond = () -> windows.put(DEPARTING, (double) DUE - second);
    assertMeets(Cause.MAINTENANCE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void copiesLeaveBeforeTheNodeIsFull(boolean disk) {
    eachSecond =
        () -> {
          Growth growth =
              new Growth(
                  second * 1_000_000L, DUE * 1_000_000L, List.of(60e6f, 600e6f), List.of(0f, 0f));
          departing(
              LoadReport.UNKNOWN.withGrowth(
                  disk
                      ? new GrowthReport(Growth.NONE, growth)
                      : new GrowthReport(growth, Growth.NONE)));
        };
    assertMeets(Cause.FULL);
  }

  @Test
  void aForecastPeakIsReportedAndOverridesNoClients() {
    departing(load(0.5, new LoadAhead(2 * DUE, 0.5f, 0, 0.5f, 0)));
    runUntil(DUE / 2);
    assertEquals(Cause.PEAK, pace().deadline().cause());
    assertEquals(DUE / 2.0, pace().deadline().seconds(), 2, "it does not recede with its horizon");
    assertTrue(pace().isLate());
    assertEquals(MovePace.QUEUE_RATE_MIN, rate);
    assertEquals(0, pacers.get(PRIMARY).requiredRate(new PaceLimits(0, 1e9, Duration.ZERO)));
  }

  @Test
  void aDeadlineThatThePresentPaceMeetsOverridesNothing() {
    eachSecond = () -> windows.put(DEPARTING, 8_000.0 - second);
    runUntil(100);
    assertEquals(Cause.MAINTENANCE, pace().deadline().cause());
    assertEquals(List.of(), pace().floors());
    assertEquals(PaceLimit.CPU, pace().limit());
    assertEquals(0, pacers.get(PRIMARY).requiredRate(new PaceLimits(0, 1e9, Duration.ZERO)));
  }

  @Test
  void aWithdrawnForecastLeavesNoDeadline() {
    departing(load(0.5, new LoadAhead(2 * DUE, 0.5f, 0, 0.5f, 0)));
    runUntil(10);
    departing(load(0.5));
    runUntil(15);
    assertEquals(MoveDeadline.NONE, pace().deadline());
    assertEquals(List.of(), pace().floors());
  }

  @Test
  void onlyCopiesForWhichRequestsWaitAreFasterThanTheMinimum() {
    departing(load(0.9));
    runUntil(10);
    assertEquals(Cause.PEAK, pace().deadline().cause());
    assertEquals(MovePace.QUEUE_RATE_MIN, rate);
    urgent = true;
    runUntil(15);
    assertEquals(128e6, rate, 2e6);
  }

  @Test
  void aNeededNodeIsDueWithinTheScalingLead() {
    kind = MoveKind.SPREAD;
    lead = DUE;
    runUntil(DUE / 2);
    assertEquals(Cause.PEAK, pace().deadline().cause());
    assertTrue(pace().isLate());
  }

  @Test
  void theTargetsCeilingWinsAndThePrimaryWarnsEarly() {
    kind = MoveKind.FILL;
    targetCeiling = 10e6;
    runUntil(10);
    assertEquals(10e6, rate);
    assertTrue(pace().isLate());
    assertEquals(10e6, pacers.get(PRIMARY).targetCeiling());
    assertEquals(10e6, pacers.get(BACKUP).targetCeiling());
    targetCeiling = 1e9;
    assertMeets(Cause.REPAIR);
  }

  @Test
  void aMissedPeakYieldsToClientsUnlessDataIsAtRisk() {
    departing(load(0.74, new LoadAhead(300, 0.6f, 0, 0.6f, 0)));
    runUntil(15);
    assertTrue(pace().isLate());
    assertEquals(MovePace.QUEUE_RATE_MIN, rate);
    windows.put(DEPARTING, 60.0);
    runUntil(20);
    assertTrue(rate > 100e6, rate + " bytes/s");
  }

  @Test
  void refusedCopiesAreLateButRaiseNoFloor() {
    kind = MoveKind.FILL;
    refused = true;
    eachSecond = () -> rate = 0;
    runUntil(2 * DUE);
    assertTrue(pace().isLate());
    assertEquals(List.of(), pace().floors());
  }

  @Test
  void stalledMovesAreLate() {
    kind = MoveKind.FILL;
    eachSecond = () -> rate = 0;
    runUntil(10);
    assertEquals(PaceReport.STALLED_SECONDS, pace().secondsLeft());
    assertTrue(pace().isLate());
  }

  private void assertMeets(Cause cause) {
    runUntil(DUE / 2);
    assertEquals(cause, pace().deadline().cause());
    assertFalse(pace().isLate());
    assertEquals(PaceLimit.DEADLINE, pace().limit());
    assertTrue(pacers.get(PRIMARY).requiredRate(new PaceLimits(0, 1e9, Duration.ZERO)) > 20e6);
    runUntil(1000);
    assertTrue(second > 0.7 * DUE && second <= DUE, "ended after " + second + " s");
  }

  private PaceReport pace() {
    return reports.get(PRIMARY).moves().pace();
  }

  private void runUntil(int end) {
    while (second < end && copied < SEGMENTS * BYTES) {
      step();
    }
  }

  private void step() {
    second++;
    eachSecond.run();
    copied += rate;
    PaceSample sample =
        new PaceSample(1, rate, true, true, 2, 0, new PaceSample.Delays(1, 0, 0, 0));
    rate = Double.POSITIVE_INFINITY;
    pacers.forEach((node, pacer) -> {
      PaceLimits limits =
          new PaceLimits(0, node.equals(TARGET) ? targetCeiling : 1e9, Duration.ofSeconds(DUE));
      rate = Math.min(rate, pacer.next(sample, limits));
      PaceView view = view(node);
      pacer.plan(view, limits);
      reports.put(
          node,
          report(
              NodeLifecycle.STAYS,
              LoadReport.UNKNOWN,
              new MovesReport(view.progress(), 0, 0, 0, 0, false, pacer.report(limits, false))));
    });
  }

  private PaceView view(NodeId node) {
    int done = (int) (copied / BYTES);
    TreeMap<Integer, Configuration> configurations = new TreeMap<>();
    List<WantedCopy> copies = new ArrayList<>();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      Configuration now =
          new Configuration(
              segment, 1, PRIMARY, segment < done ? NEXT : List.of(PRIMARY, BACKUP, DEPARTING));
      configurations.put(segment, now);
      if (segment >= done && node.equals(PRIMARY)) {
        copies.add(
            new WantedCopy(
                now,
                new MigrationRequest(new Placement<>(PRIMARY, NEXT), kind, BYTES),
                TARGET,
                refused,
                urgent));
      }
    }
    MoveStatus running =
        new MoveStatus(
            done,
            DEPARTING,
            TARGET,
            MoveCause.BALANCE,
            MovePhase.LOADING,
            (long) copied % BYTES,
            BYTES,
            0,
            0,
            1,
            "");
    return new PaceView(
        copies,
        copies.isEmpty() ? List.of() : List.of(running),
        reports,
        configurations,
        windows,
        lead);
  }

  private void departing(LoadReport load) {
    reports.put(DEPARTING, report(NodeLifecycle.STAYS, load, MovesReport.NONE));
  }

  private static LoadReport load(double cores, LoadAhead... ahead) {
    Resources used = new Resources(cores, 0, 0, 0, 0);
    return new LoadReport(new Resources(1, 0, 0, 0, 0), used, used, 0, 0, List.of(ahead));
  }

  private static NodeReport report(NodeLifecycle lifecycle, LoadReport load, MovesReport moves) {
    return new NodeReport(
        new Endpoints("host", 1, 2, 3, 4, ""),
        Utilisation.IDLE,
        0,
        new Holdings(0, 0, 0, 0, 0, 0),
        lifecycle,
        load,
        Reserve.NONE,
        moves,
        new HealthReport(0, List.of()),
        List.of());
  }

  @Test
  void copiesThatKeepAMajorityThroughAStopWaitForNobody() {
    kind = MoveKind.DRAIN;
    reports.put(DEPARTING, report(NodeLifecycle.STOPS, LoadReport.UNKNOWN, MovesReport.NONE));
    runUntil(1);
    assertEquals(1e9, pacers.get(PRIMARY).requiredRate(new PaceLimits(0, 1e9, Duration.ZERO)));
  }

  @Test
  void aPeakInTheNextMinutesIsNotTakenForOneInAnHour() {
    List<Estimate> near =
        List.of(new Estimate(0, 0.5f, 0, 0, 0, 0, 0), new Estimate(300, 1, 0, 0, 0, 0, 0));
    departing(
        load(0.5, new LoadAhead(3_600, 0.5f, 0, 0.5f, 0))
            .withOutlook(new LoadOutlook(near, false, false)));
    runUntil(1);
    assertEquals(150, pace().deadline().seconds(), 1);
  }
}
