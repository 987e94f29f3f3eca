package io.starling.node.control.balance;

import io.starling.node.control.balance.Reason.Kind;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Notices that this node stays over its threshold without starting a move, and publishes why. */
final class StallMonitor {
  /** Measurements show the effect of a move after this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
  private static final String NO_ROOM = "no other node has spare capacity; add nodes";

  private final BalancerState state;
  private boolean overloaded;
  private boolean failing;
  private long sinceNanos;
  private long explainedNanos;
  private @Nullable Long loggedNanos;
  private String reason = "";
  private String logged = "";
  private String loggedCause = "";

  StallMonitor(BalancerState state) {
    this.state = state;
  }

  void observe(boolean isOverloaded, long nowNanos) {
    if (isOverloaded != overloaded) {
      overloaded = isOverloaded;
      moved(nowNanos);
    }
  }

  /** A move for load has started. After a failed one, only its completion ends the stall. */
  void attempted(long nowNanos) {
    if (!failing) {
      moved(nowNanos);
    }
  }

  void failed() {
    failing = true;
  }

  /** A move has taken load off this node. */
  void moved(long nowNanos) {
    failing = false;
    sinceNanos = nowNanos;
    reason = "";
    logged = "";
  }

  /**
   * Takes the reason of a stall from a decision. A new cause is logged, at most once a minute.
   *
   * @param crowded whether no other node has room
   */
  void explain(DecisionRecord decision, BooleanSupplier crowded, long nowNanos, long nowMillis) {
    if (!overloaded
        || nowNanos - sinceNanos < PATIENCE.toNanos()
        || (!reason.isEmpty() && nowNanos - explainedNanos < PATIENCE.toNanos())) {
      return;
    }
    Hold hold = Objects.requireNonNullElse(decision.hold(), Obstacle.MOVES_PENDING.hold());
    boolean lacksNodes = !decision.outcomes().isEmpty() && crowded.getAsBoolean();
    reason =
        lacksNodes && hold.cause() == Obstacle.EVEN
            ? NO_ROOM
            : describe(hold.textAt(nowMillis), lacksNodes, failing);
    explainedNanos = nowNanos;
    String cause = describe(hold.label(), lacksNodes, failing);
    if ((logged.isEmpty() || !cause.equals(loggedCause))
        && (loggedNanos == null || nowNanos - loggedNanos >= LOG_INTERVAL.toNanos())) {
      logged = reason;
      loggedCause = cause;
      loggedNanos = nowNanos;
      state.log.decided(
          -1,
          "is overloaded and starts no move",
          new Reason(
              Kind.LOAD,
              "Node %s is over the %s threshold, but %s."
                  .formatted(state.self, Reason.percent(state.policy.nodeThreshold()), reason)),
          nowMillis);
    }
  }

  /** Peers reject a report whose reason has more than 255 characters. */
  static String describe(String hold, boolean lacksNodes, boolean failing) {
    if (lacksNodes) {
      return NO_ROOM + " (" + hold + ")";
    }
    return failing ? hold + " (its last attempt was refused or timed out)" : hold;
  }

  /** Empty unless this node is stalled. */
  String reason() {
    return reason;
  }

  /** The reason last logged for the current stall; empty if there is none. */
  String logged() {
    return logged;
  }
}
