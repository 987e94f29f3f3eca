package io.starling.node.forwarding;

import io.starling.node.command.Command;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.PipelineOrder.Line;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request on its way to its one reply. Belongs to the loop of its segment. */
final class Attempt implements ReplyReceiver {
  private SegmentRequest request;
  private final ReplyReceiver receiver;
  private final BrokenLines brokenLines;
  private long deadlineNanos;
  private long firstDeadlineNanos;
  private final long turn;
  private boolean answered;
  private boolean resumes;
  private List<Reply> gathered = List.of();
  private @Nullable Line line;
  private @Nullable Consumer<Attempt> handBack;

  /** The answer with which the primary has handed it back, until that is taken. */
  private @Nullable Reply deferral;

  private boolean metLargeLock;
  private long metLargeLockNanos;

  /**
   * @param turn which request of the loop it is
   */
  Attempt(
      SegmentRequest request,
      ReplyReceiver receiver,
      long deadlineNanos,
      long turn,
      BrokenLines brokenLines) {
    this.brokenLines = brokenLines;
    this.request = request;
    this.receiver = receiver;
    this.deadlineNanos = deadlineNanos;
    this.turn = turn;
    this.firstDeadlineNanos = deadlineNanos;
  }

  SegmentRequest request() {
    return request;
  }

  /** Whether it is a read that another node than the primary might answer. */
  boolean mayReadFromFollower() {
    return request.levels().followerRead() == FollowerRead.POSSIBLE && !mayWrite();
  }

  /** Another node than the primary is to answer it, or this one. */
  void startFollowerRead() {
    request = request.with(FollowerRead.TAKEN);
  }

  /** Whether another node than the primary is to answer it, or this one. */
  boolean isFollowerRead() {
    return request.levels().followerRead() == FollowerRead.TAKEN;
  }

  /** Only the primary is asked from now on. */
  void endFollowerRead() {
    request = request.with(FollowerRead.OVER);
  }

  boolean isAnswered() {
    return answered;
  }

  /** Its place in the order in which requests came. */
  long turn() {
    return turn;
  }

  /** Where it waits or is in doubt; null if it does not, or if its place does not matter. */
  @Nullable Line line() {
    return line;
  }

  /** It waits, or is in doubt, in this line; null: not any more. */
  void standIn(@Nullable Line itsLine) {
    line = itsLine;
  }

  /** Whether none of its line is under way before it, when it is sent again after a refusal. */
  boolean resumes() {
    return resumes;
  }

  /** Goes on after a refusal; see {@link #resumes()}. */
  void goOn(boolean asFirst) {
    resumes = asFirst;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Requests ahead of it are making progress: it does not time out before this. */
  void postpone(long untilNanos) {
    if (untilNanos - deadlineNanos > 0) {
      deadlineNanos = untilNanos;
    }
  }

  /** It waits for a large request: its timeout begins again, and may be extended anew. */
  void restart(long untilNanos) {
    deadlineNanos = untilNanos;
    firstDeadlineNanos = untilNanos;
  }

  /** The time since the first call. */
  long lockedNanos(long nowNanos) {
    if (!metLargeLock) {
      metLargeLock = true;
      metLargeLockNanos = nowNanos;
    }
    return nowNanos - metLargeLockNanos;
  }

  /** By how much its deadline was postponed in all. */
  long postponedNanos() {
    return deadlineNanos - firstDeadlineNanos;
  }

  boolean isLate(long nowNanos) {
    return nowNanos - deadlineNanos >= 0;
  }

  /** Some items of the answer have come. */
  void gather(List<Reply> items) {
    List<Reply> all = new ArrayList<>(gathered);
    all.addAll(items);
    gathered = all;
  }

  /** What has come so far is void: it is answered from the beginning. */
  void forgetItems() {
    gathered = List.of();
  }

  /** All items have come. */
  void receiveGathered(boolean flattened) {
    receive(flattened ? FlatReply.rebuild(gathered) : new Reply.Array(gathered));
  }

  /** Whether the command may change something: if its fate is unknown it must not be sent again. */
  boolean mayWrite() {
    return request.mayWrite();
  }

  /** The reply; a second one, of an attempt that was given up for unknown, is dropped. */
  @Override
  public void receive(Reply reply) {
    if (answered) {
      return;
    }
    if (reply instanceof Reply.Failure) {
      if (isDeferredBy(reply)) {
        deferral = reply;
        if (handBack != null) {
          notServed();
        }
        return;
      }
      brokenLines.note(request, receiver, reply);
    }
    answered = true;
    receiver.receive(reply);
  }

  /** Whether it was sent behind a write that has been lost since. */
  boolean followsLoss() {
    return brokenLines.refuses(request, receiver);
  }

  /** Whether a reply means that the request is to wait for a large one, or to run as one. */
  boolean isDeferredBy(Reply reply) {
    Command command = request.command();
    return Outgrown.is(reply)
        ? command != null && command.runsAgainAsItIs()
        : LargeLock.is(reply) && !request.isTransactionStep();
  }

  boolean isDeferred() {
    return deferral != null;
  }

  @Nullable Reply takeDeferral() {
    Reply taken = deferral;
    deferral = null;
    return taken;
  }

  @Override
  public void took(long nanos) {
    if (!answered) {
      receiver.took(nanos);
    }
  }

  @Override
  public void evaluated() {
    receiver.evaluated();
  }

  @Override
  public @Nullable EarlyReceiver early() {
    return receiver.early();
  }

  @Override
  public boolean stepAside() {
    return receiver.stepAside();
  }

  /** Says what becomes of it if the primary that has taken it gives it back. */
  void whenNotServed(Consumer<Attempt> action) {
    handBack = action;
  }

  @Override
  public void notServed() {
    if (!answered) {
      Consumer<Attempt> action = Objects.requireNonNull(handBack);
      handBack = null;
      action.accept(this);
    }
  }
}
