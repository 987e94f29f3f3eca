package io.starling.chaos.simulation.seeds;

import io.starling.chaos.report.Table;
import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.Simulation;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.planted.KnownSeeds;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Scenario;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a run that exposes a planted bug: its known seed, then the scenarios that were written
 * for it, then random seeds. A search that does not begin at seed 1 skips the known seed.
 *
 * @param first the first random seed, and the first seed of each scenario
 * @param seedsMax after this many random seeds a bug counts as not found
 */
public record PlantedSearch(long first, int seedsMax) {
  private static final int RUNS_OF_A_SCENARIO = 100;

  /**
   * The outcome for one bug.
   *
   * @param run names the run that found it, or says that none did
   * @param failure of that run; null if the bug was not found
   */
  public record Result(PlantedBug bug, String run, RunReport.@Nullable Failure failure) {
    private String outcome() {
      return failure == null ? run : run + ", by " + failure.invariant();
    }

    private String invariants() {
      return bug.breaks().stream().map(Invariant::name).collect(Collectors.joining(", "));
    }

    String text() {
      return "%-34s %-18s %s".formatted(bug, invariants(), outcome());
    }
  }

  static Table table(Collection<Result> results) {
    Table table = new Table("<planted bug", "<breaks", "<found in");
    results.stream()
        .sorted(Comparator.comparing(Result::bug))
        .forEach(each -> table.row(each.bug.story(), each.invariants(), each.outcome()));
    return table;
  }

  /** Looks for each bug, for several at a time; tells each result as it comes. */
  void run(Collection<PlantedBug> bugs, Consumer<Result> results) throws InterruptedException {
    WorkerPool.work(bugs.stream().map(bug -> () -> search(bug)), results);
  }

  /** Looks for one bug. */
  public Result search(PlantedBug bug) {
    Result found = first == 1 ? bySeeds(bug, KnownSeeds.of(bug).stream()) : null;
    found = found != null ? found : byScenarios(bug);
    found = found != null ? found : bySeeds(bug, LongStream.range(first, first + seedsMax));
    return found != null
        ? found
        : new Result(bug, String.format(Locale.ROOT, "NOT FOUND within %,d seeds", seedsMax), null);
  }

  private static @Nullable Result bySeeds(PlantedBug bug, LongStream seeds) {
    return seeds
        .filter(seed -> Simulation.checksAny(RunSetup.of(seed, bug::sabotage), bug.breaks()))
        .mapToObj(seed ->
            new Result(
                bug, "seed " + seed, Simulation.run(RunSetup.of(seed, bug::sabotage)).failure()))
        .filter(result -> bug.isFoundBy(result.failure()))
        .findFirst()
        .orElse(null);
  }

  private @Nullable Result byScenarios(PlantedBug bug) {
    for (Scenario scenario : Scenario.all()) {
      for (int i = 0; scenario.bugs().contains(bug) && i < RUNS_OF_A_SCENARIO; i++) {
        RunReport.Failure failure = scenario.play(first + i, bug.sabotage());
        if (bug.isFoundBy(failure)) {
          return new Result(bug, "run %d of `%s`".formatted(i + 1, scenario.title()), failure);
        }
      }
    }
    return null;
  }
}
