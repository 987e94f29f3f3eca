package io.starling.chaos.simulation.seeds;

import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.fault.FaultKind;
import io.starling.chaos.simulation.fault.TurnoverKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** What many runs came to. */
public final class SeedTotals {
  private final TreeMap<FaultKind, Long> faults = new TreeMap<>();
  private final TreeMap<TurnoverKind, Long> turnover = new TreeMap<>();
  private final TreeMap<Long, RunReport> failed = new TreeMap<>();
  private final List<Long> differed = new ArrayList<>();
  private final List<Long> undecided = new ArrayList<>();
  private long seeds;
  private long steps;
  private long operations;
  private RunReport.Moves moves = RunReport.Moves.NONE;
  private long virtualNanos;
  private final TreeMap<String, Long> reached = new TreeMap<>();
  private long unservedNanosMax;

  void add(SeedRange.Finished finished) {
    RunReport report = finished.report();
    seeds++;
    steps += report.steps();
    operations += report.operations();
    moves = moves.plus(report.moves());
    virtualNanos += report.virtualNanos();
    unservedNanosMax = Math.max(unservedNanosMax, report.unservedNanos());
    report.reached().forEach((what, times) -> reached.merge(what, times, Long::sum));
    report.faults().forEach((kind, count) -> faults.merge(kind, (long) count, Long::sum));
    report.turnover().forEach((kind, count) -> turnover.merge(kind, (long) count, Long::sum));
    if (report.failure() != null) {
      failed.put(report.seed(), report);
    }
    if (!report.undecided().isEmpty()) {
      undecided.add(report.seed());
    }
    if (finished.differed()) {
      differed.add(report.seed());
    }
  }

  /** Whether every run was as it should be. */
  public boolean held() {
    return failed.isEmpty() && differed.isEmpty() && undecided.isEmpty();
  }

  /** Seeds that violated an invariant, in order. */
  public List<Long> failedSeeds() {
    return List.copyOf(failed.keySet());
  }

  /**
   * For a record that is kept.
   *
   * @param seconds that it took
   */
  SeedRecord.Range range(String commit, long first, double seconds) {
    TreeSet<Long> notRight = new TreeSet<>(failed.keySet());
    notRight.addAll(differed);
    notRight.addAll(undecided);
    long virtualSeconds = TimeUnit.NANOSECONDS.toSeconds(virtualNanos);
    return new SeedRecord.Range(
        commit,
        first,
        seeds,
        operations,
        virtualSeconds,
        List.copyOf(notRight),
        Math.round(seconds),
        neverReached());
  }

  /** What never happened, although it can. */
  List<String> neverReached() {
    return reached.entrySet().stream()
        .filter(entry -> entry.getValue() == 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * For people: a few lines.
   *
   * @param seconds that it took
   */
  String text(double seconds) {
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "%,d seeds, %,d steps, %,d operations, %,.0f s of virtual time in %,.1f s: %,.1f"
                + " seeds/s%n",
            seeds,
            steps,
            operations,
            virtualNanos / 1e9,
            seconds,
            seeds / seconds));
    text.append(
        String.format(
            Locale.ROOT,
            "replica moves: %,d declined, %,d started, %,d rolled back, %,d membership changes;"
                + " balancing: %,d decisions applied, %,d requests from backups%n",
            moves.turnedAway(),
            moves.begun(),
            moves.undone(),
            moves.copiesMoved(),
            moves.balanced(),
            moves.shedWanted()));
    turnover.forEach((kind, count) -> text.append(line(kind.name(), count)));
    faults.forEach((kind, count) -> text.append(line(kind.name(), count)));
    text.append(
        String.format(
            Locale.ROOT,
            "longest outage with a healthy majority: %.1f s%ncoverage: %d kinds of messages,"
                + " transitions and rejections, %d not reached%s%n",
            unservedNanosMax / 1e9,
            reached.size(),
            neverReached().size(),
            neverReached().isEmpty() ? "" : ": " + String.join(", ", neverReached())));
    failed.forEach((seed, report) ->
        text.append(String.format("VIOLATED by seed %d: %s%n", seed, what(report))));
    differed.forEach(
        seed -> text.append(String.format("NONDETERMINISTIC: two runs of seed %d differ%n", seed)));
    undecided.forEach(seed ->
        text.append(String.format("UNDECIDED: history check of seed %d hit its limit%n", seed)));
    text.append(held() ? "No invariant was violated." : "FAILED");
    return text.toString();
  }

  private static String line(String kind, long count) {
    return String.format(Locale.ROOT, "  %-18s %,10d%n", kind, count);
  }

  private static String what(RunReport report) {
    RunReport.Failure failure = report.failure();
    return failure == null
        ? "nothing"
        : failure.invariant() + " (" + failure.invariant().statement() + "): " + failure.what();
  }

  /** For scripts: the same as names and values, in a fixed order. */
  Map<String, Object> json(double seconds) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("held", held());
    json.put("seeds", seeds);
    json.put("seedsPerSecond", seeds / seconds);
    json.put("steps", steps);
    json.put("operations", operations);
    json.put("movesTurnedAway", moves.turnedAway());
    json.put("movesBegun", moves.begun());
    json.put("movesUndone", moves.undone());
    json.put("copiesMoved", moves.copiesMoved());
    json.put("balanced", moves.balanced());
    json.put("shedWanted", moves.shedWanted());
    json.put("virtualSeconds", virtualNanos / 1_000_000_000);
    json.put("turnover", turnover);
    json.put("faults", faults);
    Map<String, Object> violations = new LinkedHashMap<>();
    failed.forEach((seed, report) -> violations.put(Long.toString(seed), what(report)));
    json.put("violations", violations);
    json.put("unservedSecondsMax", unservedNanosMax / 1e9);
    json.put("reached", reached);
    json.put("differed", differed);
    json.put("undecided", undecided);
    return json;
  }
}
