package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Answered;
import io.starling.chaos.harness.workload.AnsweredCalls;
import io.starling.chaos.harness.workload.CallError;
import io.starling.chaos.harness.workload.Findings;
import io.starling.chaos.harness.workload.LoadSecond;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.scenario.survival.SurvivalReport.ErrorCount;
import io.starling.chaos.scenario.survival.Unavailability.Spread;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SurvivalReportTest {
  private static final Findings CLEAN = new Findings(0, 0, 0, List.of());
  private static final int ENOUGH = 900;

  @Test
  void holdsOnlyIfNothingIsLostWrongUndecidedOrUnread() {
    assertTrue(report(workload(ENOUGH, CLEAN, 0)).held());
    assertFalse(report(workload(ENOUGH, new Findings(1, 0, 0, List.of()), 0)).held());
    assertFalse(report(workload(ENOUGH, new Findings(0, 1, 0, List.of()), 0)).held());
    assertFalse(report(workload(ENOUGH, new Findings(0, 0, 1, List.of()), 0)).held());
    assertFalse(report(workload(ENOUGH, CLEAN, 1)).held());
  }

  @Test
  void doesNotHoldIfHardlyAnybodyCalled() {
    assertFalse(report(workload(ENOUGH - 1, CLEAN, 0)).held());
  }

  @Test
  void expectsNoCallsWhileClientsAreToldToBeSilent() {
    WorkloadReport fewer = workload(ENOUGH - 300, CLEAN, 0);
    assertTrue(report(List.of(new Outage("idle/kill", 1, 85, 1, 300, 900, 3_000)), fewer).held());
    assertFalse(
        report(List.of(new Outage("writing/kill", 1, 85, 1, 300, 900, 3_000)), fewer).held());
  }

  @Test
  void saysWhetherThereWasTimeForAll() {
    SurvivalReport four = report(outages(), workload(ENOUGH, CLEAN, 0));
    assertTrue(four.withAllOf(4).held());
    assertFalse(four.withAllOf(5).held());
  }

  @Test
  void doesNotHoldIfAnythingElseIsNotAsItMustBe() {
    SurvivalReport held = report(workload(ENOUGH, CLEAN, 0));
    assertTrue(held.with(new Check("water is wet", true, "")).held());
    assertFalse(held.with(new Check("pigs fly", false, "")).held());
  }

  @Test
  void aRollingRestartHoldsOnlyWithoutErrors() {
    WorkloadReport seen = workload(ENOUGH, CLEAN, 0);
    assertTrue(report(seen).withoutErrors().held());
    seen.errors().put(new CallError("TRYAGAIN", true), 1L);
    assertFalse(report(seen).withoutErrors().held());
  }

  @Test
  void showsTheMedianAndTheLongestOutageOfEachScenario() {
    SurvivalReport report = report(outages(), workload(ENOUGH, CLEAN, 0));
    assertEquals(
        new Unavailability(
            "idle/kill",
            3,
            2,
            new Spread(200, 300, 300, 300),
            new Spread(800, 900, 900, 900),
            new Spread(5_000, 6_000, 6_000, 6_000)),
        report.unavailability().getFirst());
    String text = SurvivalText.of(report);
    assertTrue(text.contains("writing/stop      1             1  write outage"), text);
  }

  @Test
  void addsUpRuns() {
    WorkloadReport seen = workload(ENOUGH, CLEAN, 0);
    seen.errors().put(new CallError("TRYAGAIN", true), 2L);
    SurvivalReport both = report(outages(), seen).and(report(outages(), seen));
    assertEquals(8, both.faults());
    assertEquals(2 * ENOUGH, both.operations());
    assertEquals(List.of(new ErrorCount("TRYAGAIN", "not applied", 4)), both.errors());
    assertEquals(9 + 40, both.outages().getLast().second());
    assertEquals(6, both.unavailability().getFirst().faults());
    SurvivalReport broken = report(List.of(), List.of(new Check("pigs fly", false, "")));
    assertFalse(both.and(broken).held());
    assertFalse(broken.and(both).held());
    assertTrue(broken.and(both).text().contains("pigs fly"));
  }

  @Test
  void showsHowOutagesAreSpread() {
    List<Outage> outages =
        LongStream.rangeClosed(1, 200)
            .mapToObj(millis -> new Outage("idle/kill", 1, 85, 1, millis, millis, millis))
            .toList();
    assertEquals(
        new Spread(101, 181, 199, 200), Unavailability.byScenario(outages).getFirst().slot());
  }

  @Test
  void countsNoWaitingThatThePreparationOfTheNextFaultBrings() {
    PlannedFault kill =
        new PlannedFault(new Scenario(State.WRITING, Fault.KILL), 0, Duration.ZERO, 1);
    List<Outage> outages =
        Outage.Past.all(
            List.of(
                new Outage.Past(kill, 85, seconds(1), seconds(2), seconds(4)),
                new Outage.Past(kill, 85, seconds(6), seconds(20), seconds(22))),
            List.of(),
            AnsweredCalls.NONE,
            0,
            seconds(25));
    // Nobody was ever answered: each waited until something else was done to the cluster.
    assertEquals(List.of(4_000L, 5_000L), outages.stream().map(Outage::millis).toList());
  }

  private static long seconds(int count) {
    return Duration.ofSeconds(count).toNanos();
  }

  @Test
  void saysOfEachErrorWhetherTheCallWasCertainlyNotApplied() {
    WorkloadReport seen = workload(ENOUGH, CLEAN, 0);
    seen.errors().put(new CallError("UNKNOWN", false), 2L);
    seen.errors().put(new CallError("TRYAGAIN", true), 1L);
    assertEquals(
        List.of(
            new ErrorCount("TRYAGAIN", "not applied", 1), new ErrorCount("UNKNOWN", "unknown", 2)),
        report(seen).errors());
  }

  @Test
  void hasAPageThatBeginsWithTheVerdictAndNeedsNoNetwork() {
    SurvivalReport report =
        report(outages(), workload(ENOUGH, CLEAN, 0)).with(new Check("pigs fly", false, "<none>"));
    String page =
        SurvivalPage.of(
            report,
            new Origin(
                "starling chaos --seed 7",
                "starling.jar",
                "2026-01-01T00:00:00Z",
                "2 of 245 scenarios were tried",
                List.of("partition cannot be had here: it needs root")));
    int verdict = page.indexOf("Fault test FAILED");
    assertTrue(verdict > 0 && verdict < page.indexOf("pigs fly"));
    assertTrue(page.contains("Failed check: pigs fly. &lt;none&gt;"));
    assertTrue(page.contains("starling chaos --seed 7"));
    assertTrue(page.contains("<svg") && !page.contains("src=") && !page.contains("href="));
  }

  private static List<Outage> outages() {
    return List.of(
        new Outage("idle/kill", 1, 85, 1, 300, 900, 4_000),
        new Outage("idle/kill", 2, 0, 10, 100, 700, 5_000),
        new Outage("writing/stop", 1, 85, 20, 50, 60, 10_000),
        new Outage("idle/kill", 3, 86, 40, 200, 800, 6_000));
  }

  static SurvivalReport report(WorkloadReport workload) {
    return report(List.of(), workload);
  }

  /** Of which everything holds but for what is named. */
  static SurvivalReport report(List<Outage> outages, List<Check> further) {
    SurvivalReport report = report(outages, workload(ENOUGH, CLEAN, 0));
    for (Check check : further) {
      report = report.with(check);
    }
    return report;
  }

  /**
   * A write was lost, and something more is not as it should be.
   *
   * @param ended scenarios
   */
  static SurvivalReport wrong(int ended, Check further) {
    List<Outage> outages = outages().subList(0, ended);
    return report(outages, workload(ENOUGH, new Findings(1, 0, 0, List.of()), 0)).with(further);
  }

  private static SurvivalReport report(List<Outage> outages, WorkloadReport workload) {
    Setting setting = new Setting("starling", "jedis", "port2", 16, 3_000);
    long nanos = Duration.ofSeconds(9).toNanos();
    return SurvivalReport.of(setting, outages, workload, List.of(), nanos);
  }

  private static WorkloadReport workload(int operations, Findings findings, long unread) {
    List<LoadSecond> load = List.of(new LoadSecond(0, 100, 1, 0.5, 2));
    return new WorkloadReport(
        operations, Answered.reads(operations), new TreeMap<>(), load, unread, findings);
  }
}
