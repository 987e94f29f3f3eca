package io.starling.node.control.balance;

import io.starling.node.control.balance.Reason.Kind;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Notices that this node stays over its threshold without starting a move, and publishes why. */
final class StallMonitor {
  /** Measurements show the effect of a move after this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final BalancerState state;
  private boolean overloaded;
  private boolean failing;
  private long sinceNanos;
  private long attemptedNanos;
  private long explainedNanos;
  private @Nullable Long loggedNanos;
  private String reason = "";
  private String logged = "";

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
    attemptedNanos = nowNanos;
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
    attemptedNanos = nowNanos;
    sinceNanos = nowNanos;
    reason = "";
    logged = "";
  }

  boolean needsLastResort(long nowNanos) {
    return hasLasted(nowNanos - attemptedNanos);
  }

  /** Whether the overload may still be a burst. */
  boolean isWaiting(long nowNanos) {
    return !hasLasted(nowNanos - sinceNanos);
  }

  /** Under bursty or noisy load, an overload is first given time to pass. */
  private boolean hasLasted(long nanos) {
    return overloaded
        && nanos
            >= (state.outlook.isBursty() || state.outlook.isBackedOff()
                    ? LoadDecisions.BURST
                    : PATIENCE)
                .toNanos();
  }

  /** Refreshes the reason of a stall. A new reason is logged, at most once a minute. */
  void explain(Supplier<String> why, long nowNanos, long nowMillis) {
    if (!overloaded
        || nowNanos - sinceNanos < PATIENCE.toNanos()
        || (!reason.isEmpty() && nowNanos - explainedNanos < PATIENCE.toNanos())) {
      return;
    }
    reason = why.get() + (failing ? " (its last attempt was refused or timed out)" : "");
    explainedNanos = nowNanos;
    if (!reason.equals(logged)
        && (loggedNanos == null || nowNanos - loggedNanos >= LOG_INTERVAL.toNanos())) {
      logged = reason;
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

  /** Empty unless this node is stalled. */
  String reason() {
    return reason;
  }

  /** The reason last logged for the current stall; empty if there is none. */
  String logged() {
    return logged;
  }
}
