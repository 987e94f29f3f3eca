package io.starling.node.forwarding;

import io.starling.node.forwarding.PipelineOrder.Line;
import io.starling.node.forwarding.SentRuns.Sent;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.RequestRun;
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

  private static final int WRITE_BUCKET_BITS = 13;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final PipelineOrder order;
  private final long doubtMaxNanos;
  private final long timeoutNanos;
  private final Runnable tryAgainSoon;
  private final long overtimeNanos;
  private final int idStep;
  private final Map<Long, Forwarded> byId = new LinkedHashMap<>();
  private final SentRuns runs;

  /** Writes in flight, by a hash of connection and segment. */
  private final int[] writes = new int[1 << WRITE_BUCKET_BITS];

  /** The same for all requests. */
  private final int[] inFlight = new int[1 << WRITE_BUCKET_BITS];

  /** For each node, the turn of the oldest request that it has answered since the last tick. */
  private final Map<NodeId, Long> oldestAnswered = new LinkedHashMap<>();

  private long nextId;
  private int inRuns;

  /** No single request is late before this. */
  private long earliestLateNanos;

  /** The run whose answers are being collected, and those so far. */
  private @Nullable Sent collecting;

  private long collected;

  /**
   * @param settings how long others wait for one in doubt
   * @param tryAgainSoon called when those who waited for one in doubt can go on
   */
  Forwards(
      long firstId,
      int idStep,
      PipelineOrder order,
      DispatcherSettings settings,
      Runnable tryAgainSoon) {
    this.nextId = firstId;
    this.idStep = idStep;
    this.runs = new SentRuns(idStep);
    this.overtimeNanos = settings.overtime().toNanos();
    this.order = order;
    this.timeoutNanos = settings.timeout().toNanos();
    this.doubtMaxNanos = settings.doubtMax().toNanos();
    this.tryAgainSoon = tryAgainSoon;
  }

  int count() {
    return byId.size() + inRuns;
  }

  int idStep() {
    return idStep;
  }

  /** Takes so many ids, and returns the first. */
  long takeIds(int count) {
    long first = nextId;
    nextId += (long) count * idStep;
    return first;
  }

  void add(Forwarded forwarded) {
    if (byId.isEmpty()) {
      earliestLateNanos = forwarded.lateAtNanos();
    }
    noteLate(forwarded.lateAtNanos());
    byId.put(forwarded.id(), forwarded);
    inFlight[bucketOf(forwarded.attempt().request())]++;
    if (forwarded.attempt().mayWrite()) {
      writes[bucketOf(forwarded.attempt().request())]++;
    }
  }

  /** Adds requests of a run that were sent with the ids from this one on. */
  void add(WaitingRun requests, NodeId to, long firstId) {
    runs.add(new Sent(requests, to, firstId));
    count(requests.run(), requests.waiting(), 1);
  }

  private void count(RequestRun run, long requests, int sign) {
    inRuns += sign * Long.bitCount(requests);
    long connection = run.origin().connection();
    int writing = run.mayWrite() ? sign : 0;
    for (long left = requests; left != 0; left &= left - 1) {
      int bucket = bucketOf(connection, run.segment(Long.numberOfTrailingZeros(left)));
      inFlight[bucket] += sign;
      writes[bucket] += writing;
    }
  }

  /**
   * The run that an answer is for, if that is not expanded. The answers of another run are
   * delivered first.
   */
  @Nullable Sent collect(Answer answer) {
    long id = answer.id();
    Sent sent = collecting;
    int index = sent == null ? -1 : runs.indexOf(sent, id);
    if (index < 0) {
      deliverCollected();
      sent = runs.find(id);
      index = sent == null ? -1 : runs.indexOf(sent, id);
    }
    if (sent == null || !sent.requests().take(index, answer.reply())) {
      return null;
    }
    collecting = sent;
    collected |= 1L << index;
    return sent;
  }

  void deliverCollected() {
    Sent sent = collecting;
    if (sent != null) {
      long requests = collected;
      collecting = null;
      collected = 0;
      WaitingRun waiting = sent.requests();
      count(waiting.run(), requests, -1);
      answered(sent.to(), waiting.firstTurn() + Long.numberOfTrailingZeros(requests));
      waiting.deliver(requests);
    }
  }

  /**
   * Expands the runs that pass a test. Whatever else is said here of requests concerns only single
   * ones.
   */
  void expand(Predicate<WaitingRun> which) {
    runs.expand(which, this::expand);
  }

  private void expand(Sent sent) {
    WaitingRun waiting = sent.requests();
    count(waiting.run(), waiting.waiting(), -1);
    waiting.expand(
        timeoutNanos,
        (attempt, index) ->
            add(
                new Forwarded(
                    runs.idOf(sent, index),
                    attempt,
                    sent.to(),
                    attempt.deadlineNanos(),
                    overtimeNanos)));
  }

  private void expandAll() {
    expand(any -> true);
  }

  /** Expands the request's run, if it is in one. */
  @Nullable Forwarded find(long id) {
    Sent sent = inRuns == 0 ? null : runs.find(id);
    if (sent != null && isWaiting(sent, id)) {
      expand(sent);
    }
    return byId.get(id);
  }

  /** Passes on the time that a request has taken at its primary. */
  void took(long id, long nanos) {
    Forwarded found = find(id);
    if (found != null) {
      found.attempt().took(nanos);
    }
  }

  private boolean isWaiting(Sent sent, long id) {
    return ((sent.requests().waiting() >>> runs.indexOf(sent, id)) & 1) != 0;
  }

  /** Whether a request is certainly the only write of its connection and segment in flight. */
  boolean isSoleWrite(long id) {
    Sent sent = inRuns == 0 ? null : runs.find(id);
    if (sent != null && isWaiting(sent, id)) {
      RequestRun run = sent.requests().run();
      return writes[bucketOf(run.origin().connection(), run.segment(runs.indexOf(sent, id)))] == 1;
    }
    Forwarded single = byId.get(id);
    return single != null && writes[bucketOf(single.attempt().request())] == 1;
  }

  /**
   * Whether a write of the same connection and segment may be in flight. A hash collision only
   * sends a read to the primary.
   */
  boolean holdsWriteBefore(SegmentRequest request) {
    return writes[bucketOf(request)] > 0;
  }

  /** The same for any request, which a read that is answered here would pass. */
  boolean holdsAnyBefore(long connection, int segment) {
    return inFlight[bucketOf(connection, segment)] > 0;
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
    expandAll();
    return byId.values().stream()
        .map(Forwarded::attempt)
        .noneMatch(other ->
            other.turn() < attempt.turn()
                && other.request().connection() == request.connection()
                && other.request().segment() == request.segment()
                && other.mayWrite());
  }

  private static int bucketOf(SegmentRequest request) {
    return bucketOf(request.connection(), request.segment());
  }

  private static int bucketOf(long connection, int segment) {
    long origin = connection * HashSlot.COUNT + segment;
    return (int) ((origin * GOLDEN_RATIO) >>> (Long.SIZE - WRITE_BUCKET_BITS));
  }

  /** The request was answered, or is given up; null if it is not known any more. */
  @Nullable Forwarded remove(long id) {
    Forwarded removed = find(id);
    if (removed != null) {
      byId.remove(id);
      over(removed.attempt());
    }
    return removed;
  }

  /** A node has evaluated the request of this turn. */
  void answered(NodeId by, long turn) {
    Long oldest = oldestAnswered.get(by);
    if (oldest == null || turn < oldest) {
      oldestAnswered.put(by, turn);
    }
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
          Long ahead = oldestAnswered.get(each.to());
          return ahead != null && ahead < each.attempt().turn();
        },
        nowNanos);
    oldestAnswered.clear();
  }

  /**
   * Restarts the timeout of some requests, but not of a detour or of one that is being given up.
   */
  void postpone(Predicate<Forwarded> which, long nowNanos) {
    long until = nowNanos + timeoutNanos;
    noteLate(until);
    byId.values()
        .forEach(each -> {
          if (which.test(each)) {
            each.postpone(until);
          }
        });
  }

  private void noteLate(long atNanos) {
    if (atNanos - earliestLateNanos < 0) {
      earliestLateNanos = atNanos;
    }
  }

  /** Whether a single request may be late. If so, the earliest deadline is found anew. */
  boolean mayBeLate(long nowNanos) {
    if (byId.isEmpty() || nowNanos - earliestLateNanos < 0) {
      return false;
    }
    earliestLateNanos = nowNanos + timeoutNanos;
    byId.values().forEach(each -> noteLate(each.lateAtNanos()));
    return true;
  }

  /** Removes some, in the order in which they were sent. */
  List<Forwarded> removeAll(Predicate<Forwarded> which) {
    List<Forwarded> removed = new ArrayList<>();
    byId.values().removeIf(each -> which.test(each) && removed.add(each));
    // A run joins the others only when it is expanded.
    removed.sort((one, other) -> Long.signum(one.id() - other.id()));
    removed.forEach(each -> over(each.attempt()));
    return removed;
  }

  /**
   * A segment has another primary. What was sent to the one before may come back refused. If
   * nothing is heard of it, no answer is awaited any more: for long of writes, at all of reads.
   */
  void adopted(int segment, NodeId primary, Predicate<NodeId> silent, long nowNanos) {
    doubt(segment, receiver -> !receiver.equals(primary), nowNanos);
    byId.values()
        .forEach(each -> {
          Attempt attempt = each.attempt();
          boolean inVain =
              attempt.request().segment() == segment
                  && !each.to().equals(primary)
                  && silent.test(each.to());
          if (inVain) {
            each.giveUpBy(nowNanos + (attempt.mayWrite() ? doubtMaxNanos : 0));
            noteLate(each.lateAtNanos());
          }
        });
  }

  /**
   * A node has refused a request, or is not the primary any more: what it was sent of the segment
   * may come back.
   */
  void doubt(int segment, Predicate<NodeId> receivers, long nowNanos) {
    expandAll();
    byId.values()
        .forEach(each -> {
          Attempt attempt = each.attempt();
          if (attempt.request().segment() == segment
              && attempt.line() == null
              && !attempt.isFollowerRead()
              && receivers.test(each.to())) {
            order.doubt(attempt, nowNanos);
          }
        });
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
    inFlight[bucketOf(attempt.request())]--;
    if (attempt.mayWrite()) {
      writes[bucketOf(attempt.request())]--;
    }
    if (order.settle(attempt)) {
      tryAgainSoon.run();
    }
  }
}
