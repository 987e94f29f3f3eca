package io.starling.node.forwarding;

import io.starling.node.forwarding.PipelineOrder.Line;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests that other nodes have been asked to serve. Some of them are in doubt: they may come
 * back refused, and then those behind them must not have overtaken them.
 */
final class Forwards {
  /**
   * A request that another node is asked to serve.
   *
   * @param lateAtNanos until when its answer is awaited
   * @param overtimeNanos and for how much longer, as long as that node is heard of
   */
  record Forwarded(Attempt attempt, NodeId to, long lateAtNanos, long overtimeNanos) {
    boolean isInVain(Predicate<NodeId> silent, long nowNanos) {
      long overdue = nowNanos - lateAtNanos;
      return overdue >= overtimeNanos || (overdue >= 0 && silent.test(to));
    }

    private Forwarded until(long atNanos) {
      return new Forwarded(attempt, to, atNanos - lateAtNanos < 0 ? atNanos : lateAtNanos, 0);
    }
  }

  private static final int WRITE_BUCKET_BITS = 13;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final PipelineOrder order;
  private final long doubtMaxNanos;
  private final long timeoutNanos;
  private final Runnable tryAgainSoon;
  private final Map<Long, Forwarded> byId = new LinkedHashMap<>();

  /** Writes in flight, by a hash of connection and segment. */
  private final int[] writes = new int[1 << WRITE_BUCKET_BITS];

  /** For each node, the oldest request that it has answered since the last tick. */
  private final Map<NodeId, Attempt> oldestAnswered = new LinkedHashMap<>();

  /**
   * @param settings how long others wait for one in doubt
   * @param tryAgainSoon called when those who waited for one in doubt can go on
   */
  Forwards(PipelineOrder order, DispatcherSettings settings, Runnable tryAgainSoon) {
    this.order = order;
    this.timeoutNanos = settings.timeout().toNanos();
    this.doubtMaxNanos = settings.doubtMax().toNanos();
    this.tryAgainSoon = tryAgainSoon;
  }

  int count() {
    return byId.size();
  }

  void add(long id, Forwarded forwarded) {
    byId.put(id, forwarded);
    if (forwarded.attempt().mayWrite()) {
      writes[bucketOf(forwarded.attempt().request())]++;
    }
  }

  @Nullable Forwarded find(long id) {
    return byId.get(id);
  }

  /**
   * Whether a write of the same connection and segment may be in flight. A hash collision only
   * sends a read to the primary.
   */
  boolean holdsWriteBefore(SegmentRequest request) {
    return writes[bucketOf(request)] > 0;
  }

  /**
   * Whether a request may end the refusal of its line. One that only waited for room must not: the
   * refusal of a write before it may be on its way back.
   */
  boolean resumes(Attempt attempt) {
    SegmentRequest request = attempt.request();
    if (!attempt.resumes() || !holdsWriteBefore(request)) {
      return attempt.resumes();
    }
    return byId.values().stream()
        .map(Forwarded::attempt)
        .noneMatch(
            other ->
                other.turn() < attempt.turn()
                    && other.request().connection() == request.connection()
                    && other.request().segment() == request.segment()
                    && other.mayWrite());
  }

  private static int bucketOf(SegmentRequest request) {
    long origin = request.connection() * HashSlot.COUNT + request.segment();
    return (int) ((origin * GOLDEN_RATIO) >>> (Long.SIZE - WRITE_BUCKET_BITS));
  }

  /** The request was answered, or is given up; null if it is not known any more. */
  @Nullable Forwarded remove(long id) {
    Forwarded removed = byId.remove(id);
    if (removed != null) {
      over(removed.attempt());
    }
    return removed;
  }

  /** A node has evaluated a request. */
  void answered(Forwarded request) {
    oldestAnswered.merge(
        request.to(), request.attempt(), (one, other) -> one.turn() < other.turn() ? one : other);
  }

  /**
   * Restarts the timeout of requests that are queued behind one that was just answered: their node
   * is busy, not stuck. This ends, since only finitely many requests are ahead of each.
   */
  void postponeBehindAnswered(long nowNanos) {
    if (oldestAnswered.isEmpty()) {
      return;
    }
    postpone(
        each -> {
          Attempt ahead = oldestAnswered.get(each.to());
          return ahead != null && ahead.turn() < each.attempt().turn();
        },
        nowNanos);
    oldestAnswered.clear();
  }

  /**
   * Restarts the timeout of some requests, but not of a detour or of one that is being given up.
   */
  void postpone(Predicate<Forwarded> which, long nowNanos) {
    long until = nowNanos + timeoutNanos;
    byId.replaceAll(
        (id, each) -> {
          if (each.overtimeNanos() == 0 || !which.test(each)) {
            return each;
          }
          each.attempt().postpone(until);
          return new Forwarded(each.attempt(), each.to(), until, each.overtimeNanos());
        });
  }

  /** Removes some, in the order in which they were sent. */
  List<Forwarded> removeAll(Predicate<Forwarded> which) {
    List<Forwarded> removed = new ArrayList<>();
    byId.values().removeIf(each -> which.test(each) && removed.add(each));
    removed.forEach(each -> over(each.attempt()));
    return removed;
  }

  /**
   * A segment has another primary. What was sent to the one before may come back refused. If
   * nothing is heard of it, no answer is awaited any more: for long of writes, at all of reads.
   */
  void adopted(int segment, NodeId primary, Predicate<NodeId> silent, long nowNanos) {
    doubt(segment, receiver -> !receiver.equals(primary), nowNanos);
    byId.replaceAll(
        (id, each) -> {
          Attempt attempt = each.attempt();
          boolean inVain =
              attempt.request().segment() == segment
                  && !each.to().equals(primary)
                  && silent.test(each.to());
          return inVain ? each.until(nowNanos + (attempt.mayWrite() ? doubtMaxNanos : 0)) : each;
        });
  }

  /**
   * A node has refused a request, or is not the primary any more: what it was sent of the segment
   * may come back.
   */
  void doubt(int segment, Predicate<NodeId> receivers, long nowNanos) {
    for (Forwarded each : byId.values()) {
      Attempt attempt = each.attempt();
      if (attempt.request().segment() == segment
          && attempt.line() == null
          && !attempt.isFollowerRead()
          && receivers.test(each.to())) {
        order.doubt(attempt, nowNanos);
      }
    }
  }

  /**
   * Whether others have waited for a request in doubt for as long as they do for a silent node.
   * They must not pass it unless it is given up: it may yet reach a node that is the primary again,
   * and be evaluated behind them.
   */
  boolean holdsUpOthers(Forwarded forwarded, long nowNanos) {
    Line line = forwarded.attempt().line();
    return line != null && line.waitsInVain(nowNanos, doubtMaxNanos);
  }

  private void over(Attempt attempt) {
    if (attempt.mayWrite()) {
      writes[bucketOf(attempt.request())]--;
    }
    if (order.settle(attempt)) {
      tryAgainSoon.run();
    }
  }
}
