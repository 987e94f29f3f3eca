package io.starling.node.admin;

import io.starling.gossip.status.MoveDeadline;
import io.starling.gossip.status.PaceLimit;
import io.starling.gossip.status.PaceReport;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How fast a node copies segments, and whether that is in time.
 *
 * @param bytesPerSecond sent and received
 * @param limit what sets that rate: a {@link PaceLimit} in lower case
 * @param remainingBytes still to copy, of the segments that it leads
 * @param secondsLeft until those are copied; null if unknown
 * @param deadline peak, full, maintenance or repair; null if there is none
 * @param deadlineSeconds until then; 0 once it has passed
 */
public record MovePaceReport(
    double bytesPerSecond,
    String limit,
    long remainingBytes,
    @Nullable Long secondsLeft,
    @Nullable String deadline,
    @Nullable Long deadlineSeconds,
    boolean late) {
  /** Null if the node copies nothing. */
  public static @Nullable MovePaceReport of(PaceReport pace) {
    if (pace.limit() == PaceLimit.NONE) {
      return null;
    }
    MoveDeadline due = pace.deadline();
    return new MovePaceReport(
        pace.bytesPerSecond(),
        pace.limit().name().toLowerCase(Locale.ROOT),
        pace.remainingBytes(),
        pace.secondsLeft() > 0 ? wholeSeconds(pace.secondsLeft()) : null,
        due.exists() ? due.cause().name().toLowerCase(Locale.ROOT) : null,
        due.exists() ? wholeSeconds(due.seconds()) : null,
        pace.isLate());
  }

  private static Long wholeSeconds(double seconds) {
    return (long) Math.ceil(seconds);
  }
}
