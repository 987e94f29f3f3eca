package io.starling.chaos.scenario.survival;

import java.util.List;

/**
 * A run that did not hold. It stays on record when the same scenarios hold later: what fails now
 * and then fails. The names are those of the JSON.
 *
 * @param commit that was run
 * @param scenarios one of which, or their order, is to blame
 * @param what was not as it must be
 */
record Failure(String commit, List<String> scenarios, String what) {
  Failure {
    scenarios = List.copyOf(scenarios);
  }

  /** Whether nothing but this scenario can be to blame. */
  boolean isOf(String scenario) {
    return scenarios.equals(List.of(scenario));
  }

  /** For a list below the table. */
  String text() {
    String first = what.lines().findFirst().orElse("");
    return "- `%s` (%s): %s%n".formatted(String.join("`, `", scenarios), commit, first);
  }
}
