package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.workload.Findings;
import io.starling.chaos.harness.workload.LoadSecond;
import io.starling.chaos.harness.workload.Promise;
import io.starling.chaos.harness.workload.WorkloadReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run has shown. The names are those of the JSON.
 *
 * @param held whether every check held
 * @param checks all that had to be so
 * @param setting who called what, and how often
 * @param faults that were inflicted
 * @param seconds under load
 * @param operations that ended
 * @param acknowledgedWrites among them
 * @param lostWrites acknowledged, and gone at the end
 * @param wrongReads groups of keys whose answers no order explains
 * @param undecided groups of keys that took the checker too long
 * @param unreadKeys that could not be read at the end
 * @param errors that clients saw
 * @param unavailability a line for each scenario, and one for all
 * @param outages one for each fault
 * @param load second by second; empty for several runs together
 * @param examples of what is wrong
 */
record SurvivalReport(
    boolean held,
    List<Check> checks,
    Setting setting,
    int faults,
    long seconds,
    long operations,
    long acknowledgedWrites,
    long lostWrites,
    int wrongReads,
    int undecided,
    long unreadKeys,
    List<ErrorCount> errors,
    List<Unavailability> unavailability,
    List<Outage> outages,
    List<LoadSecond> load,
    List<String> examples)
    implements Verdict {
  /** What must be so after each fault; the run ends with the first after which it is not. */
  static final String RECOVERED = "all nodes recover after each fault";

  /** A fault without effect ends the run, but the cluster is still checked. */
  static final String HAD_EFFECT = "every fault has an effect";

  /**
   * How often clients saw an error.
   *
   * @param outcome of the calls: "not applied", which is certain, or "unknown"
   */
  record ErrorCount(String code, String outcome, long count) {}

  /**
   * @param further checks, beside those of what clients saw
   * @param nanos under load
   */
  static SurvivalReport of(
      Setting setting,
      List<Outage> outages,
      WorkloadReport workload,
      List<Check> further,
      long nanos) {
    Findings findings = workload.findings();
    long seconds = Duration.ofNanos(nanos).toSeconds();
    long silent = outages.stream().mapToLong(Outage::silentMillis).sum();
    long called = Math.max(1, Duration.ofNanos(nanos).minusMillis(silent).toSeconds());
    List<Check> checks = new ArrayList<>(checks(workload, called));
    checks.addAll(further);
    return new SurvivalReport(
        checks.stream().allMatch(Check::held),
        checks,
        setting,
        outages.size(),
        seconds,
        workload.operations(),
        workload.answered().writes(),
        findings.lostWrites(),
        findings.contradictions(),
        findings.undecided(),
        workload.unreadKeys(),
        errors(workload),
        Unavailability.byScenario(outages),
        outages,
        workload.seconds(),
        findings.examples());
  }

  private static List<Check> checks(WorkloadReport workload, long seconds) {
    Findings findings = workload.findings();
    long perSecond = workload.answered().calls() / seconds;
    List<Check> checks = new ArrayList<>(answers(findings, workload.answered().writes()));
    checks.add(
        new Check(
            "every key can be read and deleted at the end",
            workload.unreadKeys() == 0,
            "%,d keys failed".formatted(workload.unreadKeys())));
    checks.add(
        new Check(
            "throughput is at least %d replies per second"
                .formatted(WorkloadReport.ANSWERS_PER_SECOND_MIN),
            perSecond >= WorkloadReport.ANSWERS_PER_SECOND_MIN,
            "%,d".formatted(perSecond)));
    return checks;
  }

  private static List<Check> answers(Findings findings, long acknowledged) {
    if (findings.promise() == Promise.LASTING_ONCE_SEEN) {
      return List.of(
          new Check(
              "reads are monotonic",
              findings.contradictions() == 0,
              "%,d key groups failed".formatted(findings.contradictions())));
    }
    return List.of(
        new Check(
            "no acknowledged write is lost",
            findings.lostWrites() == 0,
            "%,d of %,d".formatted(findings.lostWrites(), acknowledged)),
        new Check(
            "history is linearizable; deleted keys stay deleted",
            findings.contradictions() == 0 && findings.undecided() == 0,
            "%,d key groups failed, %,d undecided"
                .formatted(findings.contradictions(), findings.undecided())));
  }

  private static List<ErrorCount> errors(WorkloadReport workload) {
    return workload.errors().entrySet().stream()
        .map(error ->
            new ErrorCount(
                error.getKey().code(),
                error.getKey().certain() ? "not applied" : "unknown",
                error.getValue()))
        .toList();
  }

  /** Whether the cluster came back from everything that was done to it. */
  boolean recovered() {
    return checks.stream().allMatch(check -> check.held() || !check.what().equals(RECOVERED));
  }

  /** Whether all that failed is that the last fault had no effect. */
  boolean lacksOnlyAnEffect() {
    return !held
        && checks.stream().allMatch(check -> check.held() || check.what().equals(HAD_EFFECT));
  }

  /** Whether clients were never told anything wrong, as far as there was an answer. */
  boolean isRight() {
    return lostWrites == 0 && wrongReads == 0;
  }

  /**
   * The same, if everything was to happen that was planned: it held only if there was time for it.
   */
  SurvivalReport withAllOf(int planned) {
    return faults < planned && recovered() && !lacksOnlyAnEffect()
        ? with(
            new Check(
                "all planned faults ran within the time limit",
                false,
                "%d of %d; increase --duration".formatted(faults, planned)))
        : this;
  }

  /** What nobody can tell yet. */
  List<String> unjudged() {
    return checks.stream().filter(check -> !check.judged()).map(Check::what).toList();
  }

  /** The same, if there was time to judge everything: it held only if that came about. */
  SurvivalReport withAllJudged() {
    return unjudged().isEmpty()
        ? this
        : with(
            new Check(
                "all checks are conclusive",
                false,
                "inconclusive: " + String.join("; ", unjudged())));
  }

  /** The same, if everything was asked for by name: it held only if this machine can do it. */
  SurvivalReport withoutObstacles(List<String> obstacles) {
    return obstacles.isEmpty()
        ? this
        : with(
            new Check(
                "this machine supports the requested scenarios",
                false,
                String.join("; ", obstacles)));
  }

  /** What did not hold, in a line. */
  String broken() {
    return checks.stream()
        .filter(check -> !check.held())
        .map(check -> check.what() + ": " + check.found())
        .collect(Collectors.joining("; "));
  }

  /** The same, judged more strictly: it held only if no client saw an error either. */
  SurvivalReport withoutErrors() {
    long seen = errors.stream().mapToLong(ErrorCount::count).sum();
    return with(new Check("no client sees an error", seen == 0, "%,d errors".formatted(seen)));
  }

  /**
   * This run and a later one of the same setting, as one. Of checks that held twice the later one
   * is shown.
   */
  SurvivalReport and(SurvivalReport later) {
    List<Check> all = new ArrayList<>(later.checks);
    checks.stream().filter(check -> !check.held()).forEach(all::add);
    List<Outage> both = new ArrayList<>(outages);
    later.outages.forEach(outage -> both.add(outage.after(seconds)));
    TreeMap<List<String>, Long> counts = new TreeMap<>(Comparator.comparing(List::toString));
    for (ErrorCount error : Stream.concat(errors.stream(), later.errors.stream()).toList()) {
      counts.merge(List.of(error.code(), error.outcome()), error.count(), Long::sum);
    }
    return new SurvivalReport(
        held && later.held,
        all,
        setting,
        faults + later.faults,
        seconds + later.seconds,
        operations + later.operations,
        acknowledgedWrites + later.acknowledgedWrites,
        lostWrites + later.lostWrites,
        wrongReads + later.wrongReads,
        undecided + later.undecided,
        unreadKeys + later.unreadKeys,
        counts.entrySet().stream()
            .map(
                each -> new ErrorCount(each.getKey().get(0), each.getKey().get(1), each.getValue()))
            .toList(),
        Unavailability.byScenario(both),
        both,
        List.of(),
        later.examples);
  }

  /** The same with one more thing that had to be so. */
  SurvivalReport with(Check check) {
    List<Check> all = new ArrayList<>(checks);
    all.add(check);
    return new SurvivalReport(
        held && check.held(),
        all,
        setting,
        faults,
        seconds,
        operations,
        acknowledgedWrites,
        lostWrites,
        wrongReads,
        undecided,
        unreadKeys,
        errors,
        unavailability,
        outages,
        load,
        examples);
  }

  @Override
  public String text() {
    return SurvivalText.of(this);
  }
}
