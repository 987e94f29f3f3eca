package io.starling.node.forwarding;

import io.starling.storage.id.NodeId;
import java.util.function.Predicate;

/** A request that another node is asked to serve. */
final class Forwarded {
  private final long id;
  private final Attempt attempt;
  private final NodeId to;
  private long lateAtNanos;
  private long overtimeNanos;

  /**
   * @param lateAtNanos until when its answer is awaited
   * @param overtimeNanos and for how much longer, as long as that node is heard of
   */
  Forwarded(long id, Attempt attempt, NodeId to, long lateAtNanos, long overtimeNanos) {
    this.id = id;
    this.attempt = attempt;
    this.to = to;
    this.lateAtNanos = lateAtNanos;
    this.overtimeNanos = overtimeNanos;
  }

  long id() {
    return id;
  }

  Attempt attempt() {
    return attempt;
  }

  NodeId to() {
    return to;
  }

  long lateAtNanos() {
    return lateAtNanos;
  }

  boolean isInVain(Predicate<NodeId> silent, long nowNanos) {
    long overdue = nowNanos - lateAtNanos;
    return overdue >= overtimeNanos || (overdue >= 0 && silent.test(to));
  }

  /** Restarts its timeout, unless it is a follower read or is being given up. */
  void postpone(long untilNanos) {
    if (overtimeNanos != 0) {
      attempt.postpone(untilNanos);
      lateAtNanos = untilNanos;
    }
  }

  void giveUpBy(long atNanos) {
    lateAtNanos = atNanos - lateAtNanos < 0 ? atNanos : lateAtNanos;
    overtimeNanos = 0;
  }
}
