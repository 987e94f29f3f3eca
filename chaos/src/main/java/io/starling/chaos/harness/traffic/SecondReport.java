package io.starling.chaos.harness.traffic;

import java.util.List;

/**
 * One line of a report's timeline, about the requests that were due in a second.
 *
 * @param clientLagMillis by how much the client itself was late, at most
 * @param cpuPercents each node's use of its quota
 */
public record SecondReport(
    int second,
    long answered,
    long failed,
    double p50Millis,
    double p99Millis,
    long clientLagMillis,
    List<Integer> cpuPercents) {
  public static final int SLOW_MILLIS = 200;

  /** A client that is later than this causes much of a slow second itself. */
  private static final int LATE_MILLIS = SLOW_MILLIS / 2;

  public SecondReport {
    cpuPercents = List.copyOf(cpuPercents);
  }

  public static SecondReport of(int second, DueSecond result, List<Integer> cpuPercents) {
    return new SecondReport(
        second,
        result.micros.getTotalCount() - result.failed(),
        result.failed(),
        LoadScore.millis(result.micros, 50),
        LoadScore.millis(result.micros, 99),
        result.clientLagNanos / 1_000_000,
        cpuPercents);
  }

  public boolean slow() {
    return p99Millis > SLOW_MILLIS;
  }

  public boolean clientLate() {
    return clientLagMillis > LATE_MILLIS;
  }

  /** For progress output. */
  public String text() {
    return "%3d s: %,7d answered, %,6d failed, p99 %4.0f ms, CPU %% %s"
        .formatted(second, answered, failed, p99Millis, cpuPercents);
  }
}
