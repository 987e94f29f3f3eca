package io.starling.chaos.simulation.seeds;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Scenario;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plays a scenario with nodes as they are, which must hold every time, and then with its bug, which
 * must be found out.
 *
 * @param first seed that is tried
 * @param seeds with nodes as they are, and at most with the bug
 */
public record ScenarioTrial(long first, int seeds) {
  /**
   * What came of a scenario.
   *
   * @param violated by nodes as they are; null if they held
   * @param found by which the bug was given away; null if it was not
   * @param seedsToFind that were played with the bug
   */
  public record Result(
      Scenario scenario, @Nullable Failure violated, @Nullable Failure found, int seedsToFind) {
    /** Whether all is as it should be. A node that merely breaks does not give its bug away. */
    public boolean held() {
      return violated == null && found != null && found.invariant() != Invariant.CODE;
    }

    /** For a table in Markdown. */
    private String row() {
      Failure right = found;
      return String.format(
          Locale.ROOT,
          "| `%s` | %s | %s | %s | %s |%n",
          scenario.title(),
          scenario.published(),
          scenario.story(),
          scenario.bug().story(),
          right == null ? "**no**" : "in run " + seedsToFind + ", by " + right.invariant());
    }

    /** For people: one line. */
    String text() {
      Failure wrong = violated;
      Failure right = found;
      return String.format(
          Locale.ROOT,
          "%-30s %-34s %s; with %s %s",
          scenario.title(),
          scenario.published(),
          wrong == null ? "holds" : "VIOLATES " + wrong.invariant() + ": " + wrong.what(),
          scenario.bug(),
          right == null
              ? "NO violation is found in " + seedsToFind + " runs"
              : right.invariant() + " is violated in run " + seedsToFind);
    }
  }

  /** All results as a table in Markdown. */
  static String table(Collection<Result> results) {
    return "| `--scenario` | told of | what happens | the bug with which it does harm | found |\n"
        + "| --- | --- | --- | --- | --- |\n"
        + results.stream()
            .sorted(Comparator.comparing(Result::scenario))
            .map(Result::row)
            .collect(Collectors.joining());
  }

  /** Plays scenarios, several at a time; tells each result as it comes. */
  void run(Collection<Scenario> scenarios, Consumer<Result> results) throws InterruptedException {
    WorkerPool.work(scenarios.stream().map(scenario -> () -> play(scenario)), results);
  }

  /** Plays one scenario. */
  public Result play(Scenario scenario) {
    Failure violated = null;
    for (int i = 0; i < seeds && violated == null; i++) {
      violated = scenario.play(first + i, Sabotage.NONE);
    }
    Failure found = null;
    int plays = 0;
    while (plays < seeds && found == null) {
      found = scenario.play(first + plays++, scenario.bug().sabotage());
    }
    return new Result(scenario, violated, found, plays);
  }
}
