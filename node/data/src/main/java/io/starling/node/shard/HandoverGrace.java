package io.starling.node.shard;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells the short interruption that every handover causes from a fault. A handover seals a segment,
 * opens its next epoch and verifies the copies again, and requests only wait meanwhile.
 *
 * <p>An interruption is excused if the segment worked before or a split has just created it, is
 * changing its epoch, and has grace left. So any number of moves may follow each other. But one
 * without a change of epoch counts at once, however briefly each segment has it, and so does one
 * that lasts or keeps returning.
 */
public final class HandoverGrace {
  private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

  /** Above the grace, so that a moment of service between interruptions earns none. */
  private static final long USED_NANOS_MAX = Duration.ofMillis(2_500).toNanos();

  /** A segment earns its grace back in so many times as long as it took to use it. */
  private static final int RECOVERY_FACTOR = 10;

  private static final long NEVER = -1;

  private final Predicate<SegmentSnapshot> isInterrupted;
  private Segment[] byNumber = {};
  private long observedNanos;
  private boolean excusesNew;

  private static final class Segment {
    long workingEpoch = NEVER;
    long usedNanos;
    boolean interrupted;
  }

  /**
   * @param isInterrupted whether a segment is in a state that a handover passes through
   */
  public HandoverGrace(Predicate<SegmentSnapshot> isInterrupted) {
    this.isInterrupted = isInterrupted;
  }

  /** From now on, a segment that has not worked yet is excused too, since a split creates it. */
  public void excuseNewSegments() {
    excusesNew = true;
  }

  /** Takes all segments of the node, about once a second or more often. Time must not go back. */
  public void observe(List<SegmentSnapshot> segments, long nowNanos) {
    long elapsed = nowNanos - observedNanos;
    observedNanos = nowNanos;
    for (SegmentSnapshot snapshot : segments) {
      Segment segment = of(snapshot);
      if (segment.interrupted) {
        segment.usedNanos = Math.min(USED_NANOS_MAX, segment.usedNanos + elapsed);
      } else if (segment.usedNanos > 0) {
        segment.usedNanos = Math.max(0, segment.usedNanos - elapsed / RECOVERY_FACTOR);
      }
      segment.interrupted = isInterrupted.test(snapshot);
      if (!segment.interrupted) {
        segment.workingEpoch = snapshot.configuration().epoch();
      }
    }
  }

  /** Whether a segment of the last {@link #observe} is interrupted, and that does not count yet. */
  public boolean excuses(SegmentSnapshot snapshot) {
    Segment segment = of(snapshot);
    return segment.interrupted
        && (excusesNew || segment.workingEpoch != NEVER)
        && segment.usedNanos < GRACE_NANOS
        && (snapshot.configuration().epoch() != segment.workingEpoch || isEndingEpoch(snapshot));
  }

  private static boolean isEndingEpoch(SegmentSnapshot snapshot) {
    return snapshot.wedged() || snapshot.move() != null;
  }

  private Segment of(SegmentSnapshot snapshot) {
    int number = snapshot.configuration().segment();
    if (number >= byNumber.length) {
      int known = byNumber.length;
      byNumber = Arrays.copyOf(byNumber, Math.max(number + 1, 2 * known));
      for (int i = known; i < byNumber.length; i++) {
        byNumber[i] = new Segment();
      }
    }
    return byNumber[number];
  }
}
