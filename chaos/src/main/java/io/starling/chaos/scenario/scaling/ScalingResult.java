package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.Verdict;
import java.util.List;

/**
 * The result of {@code survive-scaling}.
 *
 * @param orderedBeforeSeconds from the run of the start script to the beginning of the peak
 * @param servingBeforeSeconds from the fourth node's first primary role to the beginning of the
 *     peak
 * @param removedAfterSeconds from the end of the peak until that node had left
 * @param scripts the scripts that ran, in order
 */
public record ScalingResult(
    long orderedBeforeSeconds,
    long servingBeforeSeconds,
    boolean keptDuringPeak,
    long removedAfterSeconds,
    List<String> scripts,
    int acknowledged,
    int failed,
    int lost)
    implements Verdict {
  @Override
  public boolean held() {
    return orderedBeforeSeconds <= ScalingRun.LEAD.toSeconds()
        && servingBeforeSeconds > 0
        && keptDuringPeak
        && scripts.equals(List.of("start", "stop"))
        && acknowledged > 0
        && lost == 0;
  }

  @Override
  public String text() {
    return String.join(
        "\n",
        "The fourth node was ordered %d s and served %d s before the peak."
            .formatted(orderedBeforeSeconds, servingBeforeSeconds),
        "It was %s during the peak and gone %d s after it."
            .formatted(keptDuringPeak ? "kept" : "NOT kept", removedAfterSeconds),
        "Scripts run: " + String.join(", ", scripts),
        "Writes: %,d acknowledged. Wrong or missing values read: %,d. Failed requests: %,d."
            .formatted(acknowledged, lost, failed),
        result());
  }
}
