package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.workload.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a run has shown. The names are those of the JSON.
 *
 * @param held whether all was as it must be
 * @param failings what was not, for people
 * @param setting who called, and how often
 * @param story what happened, for people
 * @param operations of the clients that ended
 * @param errors that they saw
 * @param lostWrites acknowledged, and gone at the end
 */
record DeclineReport(
    boolean held,
    List<String> failings,
    Setting setting,
    List<String> story,
    long operations,
    long errors,
    long lostWrites)
    implements Verdict {

  /**
   * @param failings beside those that clients saw
   */
  static DeclineReport of(
      Setting setting, List<String> story, List<String> failings, WorkloadReport seen) {
    List<String> all = new ArrayList<>(failings);
    seen.errors()
        .forEach((error, times) -> all.add("clients saw %s, %,d times".formatted(error, times)));
    all.addAll(seen.failures());
    return new DeclineReport(
        all.isEmpty(),
        all,
        setting,
        story,
        seen.operations(),
        seen.errorCount(),
        seen.findings().lostWrites());
  }

  /** Of this one and what came after it. */
  DeclineReport and(DeclineReport next) {
    return new DeclineReport(
        held && next.held,
        concat(failings, next.failings),
        setting,
        concat(story, next.story),
        operations + next.operations,
        errors + next.errors,
        lostWrites + next.lostWrites);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  @Override
  public String text() {
    List<String> lines = new ArrayList<>(story);
    lines.add(
        "%,d requests, %,d errors, %,d lost writes".formatted(operations, errors, lostWrites));
    failings.forEach(failing -> lines.add("Failed check: " + failing));
    lines.add(result());
    return String.join("\n", lines);
  }
}
