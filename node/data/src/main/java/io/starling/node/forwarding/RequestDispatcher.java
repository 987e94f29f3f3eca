package io.starling.node.forwarding;

import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.Evaluation.Taken;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.ForwardMessage.ReadElsewhere;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Serves an event loop's requests locally, forwards them to the primary, or queues them until their
 * segment is available.
 *
 * <p>A forwarded request is resent only after an explicit rejection. This class alone maps
 * rejections, timeouts and lost peers to client errors:
 *
 * <ul>
 *   <li>never executed, and no primary within {@link DispatcherSettings#timeout}: CLUSTERDOWN,
 *       definitely not applied;
 *   <li>possibly executed, no reply: UNKNOWN for a write; a read is retried.
 * </ul>
 *
 * <p>Requests from one connection to one segment execute in arrival order ({@link PipelineOrder}),
 * with two exceptions: a write answered with UNKNOWN may be applied later, and a follower read may
 * see later writes.
 *
 * <p>A read gets one attempt at a copy other than the primary's ({@link FollowerReads}). If that
 * fails or times out, the primary serves the read.
 */
public final class RequestDispatcher {
  /** Of the patience: a write is not forwarded with less time left for its answer. */
  private static final int ANSWER_PART = 9;

  static final Reply INTERNAL_ERROR =
      Reply.failure(ErrorCode.UNKNOWN, "internal error; see the node's log");

  private final DispatcherHost context;
  private final DispatcherSettings settings;
  private final long timeoutNanos;
  private final LoopCounter forwards;

  private final TakenRequests underWay = new TakenRequests();

  /** Reads whose detour came to nothing. */
  private final Deque<Attempt> returned = new ArrayDeque<>();

  private final PipelineOrder order = new PipelineOrder();
  private final Deferrals deferrals;
  private final Consumer<Attempt> handedBack;
  private final Forwards forwarded;
  private final Refusals refusals;
  private final BrokenLines brokenLines;
  private final AnswerSender answers;
  private final OverloadTimeouts timeouts;
  private final FollowerReads followerReads;

  private long nextTurn;

  /**
   * @param firstId ids are {@code firstId + n * idStep}, so that a reply finds its loop
   * @param forwards counts requests forwarded
   */
  public RequestDispatcher(
      DispatcherHost context,
      DispatcherSettings settings,
      long firstId,
      int idStep,
      LoopCounter forwards) {
    this.context = context;
    this.settings = settings;
    this.timeoutNanos = settings.timeout().toNanos();
    this.forwards = forwards;

    this.answers = new AnswerSender(context::send, settings.partBytes());
    this.refusals = new Refusals(context, answers, settings);
    this.brokenLines = new BrokenLines(context::nanos, settings.longestWait().toNanos());
    this.forwarded = new Forwards(firstId, idStep, order, settings, context::tryAgainSoon);
    this.followerReads = new FollowerReads(context, forwarded, settings);
    this.deferrals = new Deferrals(context, order, timeoutNanos);
    this.handedBack = deferrals::handedBack;
    this.timeouts = new OverloadTimeouts(context, settings, forwarded, order, underWay);
  }

  /** Serves a request of a client of this node. */
  public void serve(SegmentRequest request, ReplyReceiver receiver, Now now) {
    Attempt attempt = begin(request, receiver, now);
    try {
      takeUp(attempt, now);
    } catch (RuntimeException bug) {
      attempt.receive(INTERNAL_ERROR);
      throw bug;
    }
  }

  private Attempt begin(SegmentRequest request, ReplyReceiver receiver, Now now) {
    return new Attempt(
        request, receiver, now.monotonicNanos() + timeoutNanos, nextTurn++, brokenLines);
  }

  /** Gives the requests of a run their turns, and returns the first. */
  long takeTurns(RequestRun run) {
    long first = nextTurn;
    nextTurn += run.size();
    return first;
  }

  /** Times out the requests of a run that shortcuts evaluate. */
  void awaitCommit(WaitingRun requests) {
    underWay.add(requests);
  }

  /**
   * Forwards requests of a run to their primary, and returns those that were not sent: the last
   * ones.
   */
  long forward(WaitingRun waiting, long requests, NodeId to) {
    RequestRun run = waiting.run();
    long firstId = forwarded.takeIds(run.size());
    boolean hasRoom = forwarded.count() + Long.bitCount(requests) <= settings.waitingMax();
    long unsent = hasRoom ? context.send(to, run, requests, firstId, forwarded.idStep()) : requests;
    waiting.add(requests & ~unsent);
    forwarded.add(waiting, to, firstId);
    forwards.add(Long.bitCount(requests & ~unsent));
    return unsent;
  }

  Forwards forwarded() {
    return forwarded;
  }

  FollowerReads followerReads() {
    return followerReads;
  }

  DispatcherHost host() {
    return context;
  }

  boolean holdsNothingOf(long connection) {
    return order.holdsNothingOf(connection);
  }

  BrokenLines brokenLines() {
    return brokenLines;
  }

  Refusals refusals() {
    return refusals;
  }

  AnswerSender answers() {
    return answers;
  }

  /** Attempts it, unless it has to wait for others. */
  private void takeUp(Attempt attempt, Now now) {
    if (order.holds(attempt.request())) {
      await(attempt, now);
    } else {
      attempt(attempt, now);
    }
  }

  private void attempt(Attempt attempt, Now now) {
    if (attempt.followsLoss()) {
      attempt.receive(FailedWrites.REFUSAL);
      return;
    }
    switch (context.submit(attempt.request(), attempt, now)) {
      case Taken taken -> underWay.add(attempt, handedBack);
      case NotServed notServed -> takeElsewhere(attempt, notServed, now);
    }
  }

  private void takeElsewhere(Attempt attempt, NotServed notServed, Now now) {
    if (notServed.reason() == Reason.NOT_PRIMARY && followerReads.answersByLease(attempt, now)) {
      return;
    }
    NodeId next = notServed.primary();
    NodeId reader = followerReads.readerOf(attempt, now);
    if (next == null || attempt.isLate(now.monotonicNanos())) {
      await(attempt, now);
    } else if (isTooLateToForward(attempt, now)) {
      refuse(attempt);
    } else if (notServed.reason() == Reason.RAMPING) {
      startFollowerRead(attempt, next, now);
    } else if (attempt.isFollowerRead()) {
      readHere(attempt, now);
    } else if (reader != null) {
      startFollowerRead(attempt, reader, now);
    } else if (!forward(attempt, next, attempt.deadlineNanos())) {
      await(attempt, now);
    }
  }

  /** Nobody would know what became of a write that is sent on without time for an answer. */
  private boolean isTooLateToForward(Attempt attempt, Now now) {
    return attempt.isLate(now.monotonicNanos() + timeoutNanos / ANSWER_PART) && attempt.mayWrite();
  }

  private boolean forward(Attempt attempt, NodeId to, long lateAtNanos) {
    long id = forwarded.takeIds(1);
    if (to.equals(context.self())
        || forwarded.count() >= settings.waitingMax()
        || !context.send(to, new Forward(id, attempt.request(), forwarded.resumes(attempt)))) {
      return false;
    }
    attempt.goOn(/* asFirst= */ false);
    attempt.forgetItems();
    long overtime = attempt.isFollowerRead() ? 0 : settings.overtime().toNanos();
    forwarded.add(new Forwarded(id, attempt, to, lateAtNanos, overtime));
    forwards.add(attempt.request().isMonitoring() ? 0 : 1);
    return true;
  }

  /** The primary wants a read answered by another node, or by this one. */
  private void startFollowerRead(Attempt attempt, NodeId node, Now now) {
    attempt.startFollowerRead();
    long late = now.monotonicNanos() + settings.followerReadMax().toNanos();
    if (node.equals(context.self())) {
      readHere(attempt, now);
    } else if (!forward(attempt, node, late)) {
      timeouts.endFollowerRead(attempt, now.monotonicNanos());
      attempt(attempt, now);
    }
  }

  private void readHere(Attempt attempt, Now now) {
    if (!followerReads.takes(attempt, () -> returned.addLast(attempt), now)) {
      timeouts.endFollowerRead(attempt, now.monotonicNanos());
      attempt(attempt, now);
    }
  }

  /** Takes to their primaries what came back from a detour; soon after each step of the shard. */
  public void goOn(Now now) {
    while (!returned.isEmpty()) {
      Attempt attempt = returned.removeFirst();
      timeouts.endFollowerRead(attempt, now.monotonicNanos());
      takeUp(attempt, now);
    }
  }

  private void await(Attempt attempt, Now now) {
    if (attempt.isLate(timeouts.lastTickOr(now.monotonicNanos()))) {
      refuse(attempt);
    } else if (order.waiting().size() - deferrals.held() >= settings.waitingMax()) {
      turnAway(
          attempt, Reply.failure(ErrorCode.BUSY, "too many requests are waiting for a primary"));
    } else {
      order.await(attempt);
    }
  }

  /** Nobody has served it in its time. */
  private void refuse(Attempt attempt) {
    turnAway(attempt, timeouts.refusal(attempt.request().segment()));
  }

  private void turnAway(Attempt attempt, Reply why) {
    context.turnedAway(attempt.request());
    attempt.receive(why);
  }

  /** A request that another node forwarded; it is served here or refused at once. */
  public void serveForwarded(NodeId from, Forward message, Now now) {
    boolean alone =
        answers.comesAlone(message.request().connection(), message.id(), now.monotonicNanos());
    ReplyReceiver sendBack = new Forwarder(refusals, from, message.id(), message.request(), alone);
    Attempt attempt = begin(message.request(), sendBack, now);
    if (refusals.include(from, message)) {
      refusals.refuse(from, message.id(), message.request(), now.monotonicNanos());
      return;
    }
    switch (context.submit(message.request(), attempt, now)) {
      case Taken taken -> underWay.add(attempt, it -> refusals.handBack(from, message.id(), it));
      case NotServed notServed -> sendBack(from, message.id(), notServed, attempt, now);
    }
  }

  private void sendBack(NodeId from, long id, NotServed notServed, Attempt attempt, Now now) {
    NodeId elsewhere = notServed.primary();
    if (notServed.reason() == Reason.RAMPING && elsewhere != null) {
      boolean _ = context.send(from, new ReadElsewhere(id, elsewhere));
      return;
    }
    Runnable refuse =
        () -> {
          boolean _ = context.send(from, new NotServedHere(id));
        };
    if (!attempt.isFollowerRead()) {
      refusals.refuse(from, id, attempt.request(), now.monotonicNanos());
    } else if (!followerReads.takesForwarded(attempt, refuse, now)) {
      refuse.run();
    }
  }

  /** What came back for a request that was forwarded from here, other than an early answer. */
  public void answered(ForwardMessage message, Now now) {
    if (message instanceof AnswerPart part && !part.last()) {
      Forwarded asked = forwarded.find(part.id());
      if (asked != null) {
        asked.attempt().gather(part.items());
      }
      return;
    }
    if (message instanceof NotServedHere refusal) {
      timeouts.refused(refusal, now.monotonicNanos());
      doubtWhatFollows(message.id(), now);
    } else if (message instanceof Answer(long id, Reply.Failure failure)
        && (Outgrown.is(failure) || LargeLock.is(failure))) {
      doubtWhatFollows(id, now);
    }
    Forwarded found = forwarded.remove(message.id());
    if (found == null) {
      return;
    }
    context.heard(found.to(), now);
    switch (message) {
      case Answer answer -> {
        forwarded.answered(found.to(), found.attempt().turn());
        if (!found.attempt().isFollowerRead()) {
          context.answeredElsewhere(found.attempt().request().segment());
        }
        found.attempt().receive(answer.reply());
        if (found.attempt().isDeferred()) {
          deferrals.handedBack(found.attempt());
        }
      }
      case NotServedHere refused -> refused(found.attempt(), found.to(), now);
      case ReadElsewhere elsewhere -> startFollowerRead(found.attempt(), elsewhere.node(), now);
      case Forward _, Took _ -> {}
      case EarlyAnswer early -> throw new IllegalArgumentException("unchecked: " + early);
      case AnswerPart last -> {
        found.attempt().gather(last.items());
        found.attempt().receiveGathered(last.flattened());
      }
    }
  }

  /** Once for all that were under way then: they are in doubt themselves. */
  private void doubtWhatFollows(long refusedId, Now now) {
    Forwarded refused = forwarded.find(refusedId);
    if (refused == null || refused.attempt().line() != null) {
      return;
    }
    SegmentRequest request = refused.attempt().request();
    if (request.connection() != SegmentRequest.UNORDERED) {
      forwarded.doubt(request.segment(), receiver -> true, now.monotonicNanos());
    }
  }

  /** A segment has another primary. */
  public void adopted(int segment, NodeId primary, Now now) {
    forwarded.adopted(segment, primary, context::isSilent, now.monotonicNanos());
  }

  /** Who has been told of another primary meanwhile goes there at once. */
  private void refused(Attempt attempt, NodeId by, Now now) {
    NodeId primary = context.primaryOf(attempt.request().segment());
    if (attempt.isFollowerRead()) {
      followerReads.missed(attempt.request().segment(), now);
      timeouts.endFollowerRead(attempt, now.monotonicNanos());
      takeUp(attempt, now);
    } else if (primary != null && !primary.equals(by)) {
      attempt.goOn(/* asFirst= */ true);
      takeUp(attempt, now);
    } else {
      await(attempt, now);
    }
  }

  /** The connection from a peer broke: an answer that was under way is lost. */
  public void disconnected(NodeId peer, Now now) {
    forwarded.expand(any -> true);
    giveUpForwarded(each -> each.to().equals(peer), now, "the connection to the primary was lost");
  }

  private void giveUpForwarded(Predicate<Forwarded> which, Now now, String why) {
    forwarded.removeAll(which).forEach(each -> unanswered(each, now, why));
  }

  private void unanswered(Forwarded lost, Now now, String why) {
    Attempt attempt = lost.attempt();
    if (attempt.mayWrite()) {
      attempt.receive(
          Reply.failure(ErrorCode.UNKNOWN, "the write may or may not be applied: " + why));
    } else {
      refused(attempt, lost.to(), now);
    }
  }

  /**
   * Tries again what waits for somebody to serve it. Where one request still has to wait, those
   * behind it wait as well that ask the same of its segment: there may be thousands, and a loop
   * that took up each of them at each tick would be late for the very things that they wait for.
   */
  public void tryAgain(Now now) {
    order.tryAgain(
        timeouts.lastTickOr(now.monotonicNanos()),
        timeouts::awaitsFounding,
        each -> attempt(each, now),
        this::refuse);
  }

  /** Lets time pass: tries again what waits, and gives up what is late. */
  public void tick(Now now) {
    timeouts.tick(now.monotonicNanos());
    goOn(now);
    endOldDoubts(now);
    refusals.tick(now.monotonicNanos());
    brokenLines.expire(now.monotonicNanos());
    answers.tick();
    deferrals.tick(now.monotonicNanos());
    tryAgain(now);
    underWay.expire(now.monotonicNanos());
    expireForwarded(now);
  }

  private void endOldDoubts(Now now) {
    if (order.doubts()) {
      giveUpForwarded(
          each ->
              forwarded.holdsUpOthers(each, now.monotonicNanos()) && context.isSilent(each.to()),
          now,
          "the primary stopped responding");
    }
  }

  /** Looks at all: one that waited for a primary first is late before those forwarded earlier. */
  private void expireForwarded(Now now) {
    if (forwarded.mayBeLate(now.monotonicNanos())) {
      giveUpForwarded(
          each -> each.isInVain(context::isSilent, now.monotonicNanos()),
          now,
          "timed out waiting for the primary");
    }
  }

  /**
   * Requests that wait here for an answer, by segment: those that nobody serves, and those that a
   * copy here has taken. Counted when somebody asks, so that no request pays for it.
   *
   * @param segments how many of them, from 0
   */
  public int[] outstandingBySegment(int segments) {
    underWay.expand(any -> true, timeoutNanos);
    return underWay.countWith(order.waiting(), segments);
  }

  public OverloadTimeouts timeouts() {
    return timeouts;
  }

  /** Whether further requests of local clients would soon be answered BUSY. */
  public boolean isCrowded() {
    return order.waiting().size() - deferrals.held() + forwarded.count() >= settings.waitingMax();
  }

  /** Requests that have no reply yet. */
  public int outstanding() {
    return order.waiting().size()
        + underWay.count()
        + forwarded.count()
        + returned.size()
        + deferrals.count()
        + followerReads.waiting();
  }
}
