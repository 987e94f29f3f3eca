package io.starling.chaos.harness.traffic;

import java.util.List;
import java.util.OptionalInt;

/** The figures of consecutive seconds. */
public record Timeline(List<SecondReport> seconds) {
  /** Relief must last this long to count. */
  public static final int RELIEF_SECONDS = 5;

  /** Single stalls of the machine are noise; more mean that it cannot carry the load. */
  private static final double LATE_SHARE_MAX = 0.1;

  public Timeline {
    seconds = List.copyOf(seconds);
  }

  public int slowSeconds() {
    return (int) seconds.stream().filter(SecondReport::slow).count();
  }

  public long answered() {
    return seconds.stream().mapToLong(SecondReport::answered).sum();
  }

  public long failed() {
    return seconds.stream().mapToLong(SecondReport::failed).sum();
  }

  /** How many seconds precede the first five in a row that are not slow; empty if none are. */
  public OptionalInt reliefSeconds() {
    int fastInARow = 0;
    for (int at = 0; at < seconds.size(); at++) {
      fastInARow = seconds.get(at).slow() ? 0 : fastInARow + 1;
      if (fastInARow == RELIEF_SECONDS) {
        return OptionalInt.of(at + 1 - RELIEF_SECONDS);
      }
    }
    return OptionalInt.empty();
  }

  /** Whether the figures describe the nodes rather than the client. */
  public boolean clientKeptUp() {
    long late = seconds.stream().filter(SecondReport::clientLate).count();
    return late <= Math.ceil(LATE_SHARE_MAX * seconds.size());
  }
}
