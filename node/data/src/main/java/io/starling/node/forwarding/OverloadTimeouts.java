package io.starling.node.forwarding;

import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Extends request timeouts while the cluster is busy rather than broken. Large values share the
 * peer connections with everything else, so any request may wait behind them. While they are
 * moving, a request whose primary is alive does not time out, up to {@link #EXTENSION_MAX}. Nor
 * does one that waits for the founding copies of its segment.
 */
public final class OverloadTimeouts {
  static final Duration EXTENSION_MAX = Duration.ofSeconds(15);
  private static final Duration SLOW_EXTENSION_MAX = Duration.ofSeconds(5);

  /**
   * Of the timeout. Short, so that a node that has just lost its majority still refuses in time.
   */
  private static final int RESUMING_PART = 3;

  /** Of the timeout: a tick that is later than this is a stall. */
  private static final int STALL_PART = 6;

  /**
   * Of the timeout: a run that has waited for longer is expanded, so that its timeouts can be
   * extended.
   */
  private static final int RUN_PART = 16;

  private final DispatcherHost context;
  private final long timeoutNanos;
  private final Forwards forwarded;
  private final PipelineOrder order;
  private final TakenRequests taken;
  private final AtomicBoolean bulkTraffic = new AtomicBoolean();
  private boolean ticked;
  private long tickedAtNanos;

  OverloadTimeouts(
      DispatcherHost context,
      DispatcherSettings settings,
      Forwards forwarded,
      PipelineOrder order,
      TakenRequests taken) {
    this.context = context;
    this.timeoutNanos = settings.timeout().toNanos();
    this.forwarded = forwarded;
    this.order = order;
    this.taken = taken;
  }

  /** A large value has arrived from a peer or was committed. Any thread. */
  public void noteBulkTraffic() {
    bulkTraffic.set(true);
  }

  public boolean hadBulkTrafficSinceTick() {
    return bulkTraffic.get();
  }

  /** The time by which waiting requests expire. Only a tick can tell whether the loop stalled. */
  long lastTickOr(long nowNanos) {
    return ticked ? tickedAtNanos : nowNanos;
  }

  private void expandOldRuns(long nowNanos) {
    Predicate<WaitingRun> old = run -> nowNanos - run.sinceNanos() >= timeoutNanos / RUN_PART;
    forwarded.expand(old);
    taken.expand(old, timeoutNanos);
  }

  void tick(long nowNanos) {
    expandOldRuns(nowNanos);
    ticked = true;
    tickedAtNanos = nowNanos;
    forwarded.postponeBehindAnswered(nowNanos);
    if (!order.waiting().isEmpty()) {
      order.waiting().forEach(attempt -> extendWhilePaused(attempt, nowNanos));
    }
    if (bulkTraffic.getAndSet(false)) {
      forwarded.postpone(each -> mayExtend(each.attempt(), each.to()), nowNanos);
      order.waiting().forEach(attempt -> extend(attempt, nowNanos));
      taken.all().forEach(attempt -> extend(attempt, nowNanos));
    }
  }

  /** Whether the primary is known to refuse this request for now, so that asking is pointless. */
  boolean awaitsFounding(Attempt attempt) {
    return attempt.request().is(CommandFlag.WRITE)
        && context.pauseOf(attempt.request().segment()) == SegmentPause.FOUNDING;
  }

  private void extendWhilePaused(Attempt attempt, long nowNanos) {
    switch (context.pauseOf(attempt.request().segment())) {
      case NONE -> {}
      case FOUNDING -> extendUpTo(EXTENSION_MAX, attempt, nowNanos + timeoutNanos);
      case RESUMING -> awaitResumption(attempt, nowNanos);
    }
  }

  /** Another node has refused a forwarded request. */
  void refused(NotServedHere refusal, long nowNanos) {
    Forwarded request = forwarded.find(refusal.id());
    if (request != null && refusal.resuming()) {
      awaitResumption(request.attempt(), nowNanos);
    }
  }

  /** Leaves a read the time to ask the primary, however long its follower read took. */
  void endFollowerRead(Attempt attempt, long nowNanos) {
    attempt.endFollowerRead();
    awaitResumption(attempt, nowNanos);
  }

  private void awaitResumption(Attempt attempt, long nowNanos) {
    extendUpTo(SLOW_EXTENSION_MAX, attempt, nowNanos + timeoutNanos / RESUMING_PART);
  }

  /** Restarts timeouts after a stall of this loop, which neither sent requests nor read replies. */
  public void tickedLate(long lateNanos, long nowNanos) {
    if (lateNanos > timeoutNanos / STALL_PART) {
      expandOldRuns(nowNanos);
      forwarded.postpone(
          each -> each.attempt().postponedNanos() < EXTENSION_MAX.toNanos(), nowNanos);
      Stream.concat(order.waiting().stream(), taken.all().stream())
          .forEach(attempt -> extendUpTo(EXTENSION_MAX, attempt, nowNanos + timeoutNanos));
    }
  }

  private static void extendUpTo(Duration limit, Attempt attempt, long untilNanos) {
    if (attempt.postponedNanos() < limit.toNanos()) {
      attempt.postpone(untilNanos);
    }
  }

  /** The reply to a request that timed out and was certainly not applied. */
  Reply refusal(int segment) {
    return Reply.failure(
        ErrorCode.CLUSTERDOWN,
        "no primary is available for segment " + segment + ": " + cause(segment));
  }

  private String cause(int segment) {
    NodeId primary = context.primaryOf(segment);
    if (primary == null) {
      return "its configuration is not known yet";
    }
    if (context.pauseOf(segment) == SegmentPause.FOUNDING) {
      return "the cluster is still forming";
    }
    boolean silent = !primary.equals(context.self()) && context.isSilent(primary);
    return "node " + primary + (silent ? " does not respond" : " is not serving it");
  }

  private void extend(Attempt attempt, long nowNanos) {
    if (mayExtend(attempt, context.primaryOf(attempt.request().segment()))) {
      attempt.postpone(nowNanos + timeoutNanos);
    }
  }

  private boolean mayExtend(Attempt attempt, @Nullable NodeId primary) {
    return primary != null
        && attempt.postponedNanos() < EXTENSION_MAX.toNanos()
        && (primary.equals(context.self()) || !context.isSilent(primary));
  }
}
