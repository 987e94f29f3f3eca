package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.traffic.SecondReport;
import java.util.List;
import java.util.Map;

/**
 * One stage. All figures but {@code seconds} include the time for which it was watched after its
 * end.
 *
 * @param seconds until it ended, or was given up
 * @param failures the failed requests by error code
 * @param roles a net change, like {@code copies}: one that moves and returns is not counted
 * @param bytes that were copied
 */
public record StageReport(
    String stage,
    boolean ended,
    int seconds,
    int slowSeconds,
    double p50Millis,
    double p99Millis,
    long answered,
    long failed,
    Map<String, Long> failures,
    int roles,
    int copies,
    long bytes,
    List<SecondReport> timeline) {
  static final String CONTROL = "control";

  /** From a kill until requests no longer fail. No copy is replaced yet. */
  static final String DEATH = "death";

  public StageReport {
    timeline = List.copyOf(timeline);
  }
}
