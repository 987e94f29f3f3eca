package io.starling.node.control.balance;

import io.starling.gossip.status.LatestLoad;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows how long this node has been saturated. Short gaps do not end a saturation, since a loop
 * that waits for saturated members is not busy in every second.
 */
final class SaturationTracker {
  /**
   * After this time a saturation is no burst, and the peers' reports show whether they share it.
   */
  private static final long LASTING_NANOS = Duration.ofMillis(2_500).toNanos();

  /** Work that rises by this factor in a second is another load. */
  private static final double NEW_LOAD = 1.7;

  /** A nearly full loop whose work has risen by this factor may be saturated a moment later. */
  private static final double RISE = 1.2;

  private static final double NEARLY_FULL = 0.6;

  private long nowNanos;
  private double work;
  private boolean saturated;
  private boolean rising;
  private @Nullable Span span;

  /** Grows while the node is saturated, and shrinks twice as fast while it is not. */
  private long balanceNanos;

  /**
   * @param loadNanos since when the present load has saturated the node; null if it has not yet
   */
  private record Span(long firstNanos, long lastNanos, @Nullable Long loadNanos) {}

  /** Takes the last measure of each loop. */
  void observe(List<LatestLoad> loops, long atNanos) {
    long elapsed = Math.clamp(atNanos - nowNanos, 0, 2 * LASTING_NANOS);
    double before = work;
    nowNanos = atNanos;
    work = loops.stream().mapToDouble(LatestLoad::work).sum();
    saturated = loops.stream().anyMatch(LatestLoad::saturated);
    rising =
        elapsed < LASTING_NANOS
            && work > RISE * before
            && loops.stream().anyMatch(loop -> loop.busy() > NEARLY_FULL);
    balanceNanos =
        Math.clamp(balanceNanos + (saturated ? elapsed : -2 * elapsed), 0, 2 * LASTING_NANOS);
    span = next(span, work > NEW_LOAD * before);
  }

  private @Nullable Span next(@Nullable Span last, boolean newLoad) {
    boolean ended = last == null || nowNanos - last.lastNanos >= LASTING_NANOS;
    Long loadNanos = last == null || newLoad ? null : last.loadNanos;
    if (!saturated) {
      return last == null || ended ? null : new Span(last.firstNanos, last.lastNanos, loadNanos);
    }
    return new Span(
        last == null || ended ? nowNanos : last.firstNanos,
        nowNanos,
        loadNanos == null ? nowNanos : loadNanos);
  }

  /** Whether the present load has saturated the node only in the last measure. */
  boolean hasJustBegun() {
    return saturated && lastedNanos() == 0;
  }

  /** Whether the present load has saturated the node for longer than a burst. */
  boolean isLasting() {
    return lastedNanos() >= LASTING_NANOS;
  }

  /** Whether it is lasting, and has had few gaps. */
  boolean isSteady() {
    return isLasting() && balanceNanos >= LASTING_NANOS;
  }

  /**
   * For how much longer a saturation may be about to begin, or the peers may not have reported
   * theirs. Not positive if neither is so.
   */
  long newForNanos(long atNanos) {
    if (saturated) {
      return span == null ? 0 : span.firstNanos + LASTING_NANOS - atNanos;
    }
    return rising ? nowNanos + LASTING_NANOS - atNanos : 0;
  }

  private long lastedNanos() {
    return span == null || span.loadNanos == null ? 0 : nowNanos - span.loadNanos;
  }
}
