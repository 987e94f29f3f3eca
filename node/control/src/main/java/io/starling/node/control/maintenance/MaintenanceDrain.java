package io.starling.node.control.maintenance;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.events.MaintenanceWindow;
import java.time.Duration;

/**
 * Decides when this node leaves for its maintenance window. It uses lifecycles that older nodes act
 * on too, neither of which shrinks a group.
 *
 * <pre>
 * STAYS -> DRAINS: the lead time has begun, and all copies fit on other nodes
 * STAYS -> STOPS:  the window is imminent, the copies do not fit, and majorities remain
 * STOPS -> DRAINS: the copies fit now
 * any   -> STAYS:  the window has ended or was removed
 * </pre>
 */
public final class MaintenanceDrain {
  /** The name under which the start of the window that this node has left for is saved. */
  public static final String ACTIVE_WINDOW = "maintenance.active-window-millis";

  private static final double SAFETY_FACTOR = 2;

  /** Low, so that a first drain seldom needs its deadline to end in time. */
  private static final double UNMEASURED_BYTES_PER_SECOND = 2e6;

  /** A drain that was slower than this was stalled. */
  private static final double BYTES_PER_SECOND_MIN = 1e5;

  /** Offering, ramping and switching a copy, several of which move at a time. */
  private static final double SECONDS_PER_COPY = 0.5;

  /** The duration of a smaller drain says little about bandwidth. */
  private static final long MEASURABLE_BYTES = 64 << 20;

  private double bytesPerSecondMax;
  private final Duration probation;
  private NodeLifecycle lifecycle = NodeLifecycle.STAYS;

  /** Remembered because the lead time shrinks as the node empties; 0 if it has not left. */
  private long activeFromMillis;

  private long drainStartNanos;
  private long drainBytes;
  private double drainBytesPerSecond;

  /**
   * The copies of which this node is a member.
   *
   * @param fit whether other nodes can take all of them
   * @param bytesPerSecond the measured rate of single copies; 0 if unknown
   */
  public record Copies(int count, long bytes, boolean fit, double bytesPerSecond) {}

  /**
   * @param probation how long this node keeps a copy after it has moved
   */
  public MaintenanceDrain(double bytesPerSecondMax, Duration probation) {
    this.bytesPerSecondMax = bytesPerSecondMax;
    this.probation = probation;
  }

  /** Follows a {@code move-bandwidth} that has changed. */
  public void limit(double bytesPerSecond) {
    bytesPerSecondMax = bytesPerSecond;
  }

  public void register(LearnedValues learned) {
    learned.register(
        ACTIVE_WINDOW,
        0,
        1e15,
        () -> (double) activeFromMillis,
        saved -> activeFromMillis = (long) saved);
    learned.register(
        "maintenance.bytes-per-second",
        0,
        1e12,
        () -> drainBytesPerSecond,
        saved -> drainBytesPerSecond = saved);
  }

  public NodeLifecycle lifecycle() {
    return lifecycle;
  }

  /** How long before a window this node must start to leave. */
  public Duration lead(Copies copies) {
    if (!copies.fit()) {
      return MaintenanceView.HANDOVER;
    }
    double measured = drainBytesPerSecond > 0 ? drainBytesPerSecond : copies.bytesPerSecond();
    double rate =
        Math.min(
            bytesPerSecondMax,
            measured > 0 ? Math.max(BYTES_PER_SECOND_MIN, measured) : UNMEASURED_BYTES_PER_SECOND);
    double transfer = copies.bytes() / rate + copies.count() * SECONDS_PER_COPY;
    long seconds =
        Math.round(SAFETY_FACTOR * transfer) + probation.plus(MaintenanceView.HANDOVER).toSeconds();
    return Duration.ofSeconds(Math.min(seconds, MaintenanceView.LOOKAHEAD.toSeconds()));
  }

  /** Advances towards this node's current or next window. */
  public void step(MaintenanceWindow window, Copies copies, MaintenanceView view, long nowNanos) {
    if (activeFromMillis == 0 || activeFromMillis != window.fromMillis()) {
      reset();
      if (!mayStart(window, copies, view)) {
        return;
      }
      activeFromMillis = window.fromMillis();
    }
    if (lifecycle != NodeLifecycle.DRAINS) {
      lifecycle = copies.fit() ? NodeLifecycle.DRAINS : NodeLifecycle.STOPS;
      drainStartNanos = nowNanos;
      drainBytes = copies.bytes();
    } else if (copies.count() == 0 && drainBytes >= MEASURABLE_BYTES) {
      drainBytesPerSecond = drainBytes / Math.max(1, (nowNanos - drainStartNanos) / 1e9);
      drainBytes = 0;
    }
  }

  private boolean mayStart(MaintenanceWindow window, Copies copies, MaintenanceView view) {
    return window.fromMillis() - view.nowMillis() <= lead(copies).toMillis()
        && !view.awaitsForcedDrain(window)
        && (copies.fit() || view.withoutMajority(window, report -> true) == 0);
  }

  /** Returns the node to service. */
  public void reset() {
    lifecycle = NodeLifecycle.STAYS;
    activeFromMillis = 0;
  }
}
