package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.node.cli.PlanValidator;
import io.starling.node.text.TextTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** What all runs of a plan came to. */
final class PlanFindings implements PlanValidator.Findings {
  private final String scope;
  private final List<String> risks;
  private final TreeMap<Integer, MoveRecord> moves = new TreeMap<>();
  private final TreeMap<Long, TreeSet<String>> violations = new TreeMap<>();
  private int runs;
  private long faults;
  private long operations;

  /**
   * Something that must never happen.
   *
   * @param withoutThePlanToo whether the same seed violates something although nothing is moved
   */
  record Violation(Failure failure, boolean withoutThePlanToo) {
    private String text() {
      return "%s (%s): %s%n  %s"
          .formatted(
              failure.invariant(),
              failure.invariant().statement(),
              failure.what(),
              withoutThePlanToo
                  ? "This seed also fails without the plan."
                  : "This seed passes without the plan.");
    }
  }

  /**
   * @param scope what of the cluster is simulated, in a sentence
   * @param risks that were found before anything was simulated
   */
  PlanFindings(List<Step> steps, String scope, List<String> risks) {
    this.scope = scope;
    this.risks = risks;
    steps.forEach(step -> moves.put(step.number(), new MoveRecord(step)));
  }

  void add(PlanSimulation.Report report) {
    runs++;
    faults += report.faults();
    operations += report.operations();
    for (Fate fate : report.fates()) {
      moves.computeIfAbsent(fate.step().number(), _ -> new MoveRecord(fate.step())).add(fate);
    }
  }

  /** A seed may do so in several excerpts. */
  void violated(long seed, Violation violation) {
    violations.computeIfAbsent(seed, _ -> new TreeSet<>()).add(violation.text());
  }

  @Override
  public boolean held() {
    return risks.isEmpty()
        && violations.isEmpty()
        && moves.values().stream().allMatch(MoveRecord::alwaysArrived);
  }

  @Override
  public String text() {
    if (moves.isEmpty()) {
      return "The plan moves nothing.\n";
    }
    StringBuilder text = new StringBuilder();
    text.append(table()).append('\n');
    text.append(scope).append('\n');
    text.append(
        String.format(
            Locale.ROOT,
            "%,d runs, %,d faults, %,d client operations. Times are simulated, with small segments.%n",
            runs,
            faults,
            operations));
    violations.forEach((seed, found) ->
        found.forEach(what -> text.append("VIOLATED by seed %d: %s%n".formatted(seed, what))));
    risks.forEach(risk -> text.append("RISK: ").append(risk).append('\n'));
    text.append(
        held()
            ? "The plan passed: every move completed and no invariant was violated.\n"
            : "The plan FAILED validation.\n");
    return text.toString();
  }

  private TextTable table() {
    TextTable table =
        new TextTable(
            ">SEGMENT",
            "<KIND",
            "<FROM",
            "<TO",
            ">COMPLETED",
            ">MEDIAN",
            ">WORST",
            ">ROLLED BACK",
            ">MISSING",
            "<FAULTS");
    for (MoveRecord move : moves.values()) {
      table.row(move.cells());
      if (!move.alwaysArrived()) {
        table.note("         did not complete: " + move.obstacle());
      }
    }
    return table;
  }

  @Override
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("held", held());
    json.put("scope", scope);
    json.put("runs", runs);
    json.put("faults", faults);
    json.put("operations", operations);
    json.put("moves", moves.values().stream().map(MoveRecord::json).toList());
    json.put("risks", risks);
    Map<String, Object> violated = new LinkedHashMap<>();
    violations.forEach((seed, found) -> violated.put(Long.toString(seed), List.copyOf(found)));
    json.put("violations", violated);
    return json;
  }
}
