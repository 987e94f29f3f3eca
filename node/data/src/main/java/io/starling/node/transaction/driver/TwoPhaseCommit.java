package io.starling.node.transaction.driver;

import io.starling.node.command.Access;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.evaluation.ReadSet;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Decide;
import io.starling.node.transaction.proto.TransactionProto.Pin;
import io.starling.node.transaction.proto.TransactionProto.Prepare;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Commits an attempt that holds all of its locks. The last segment with changes is the anchor: it
 * is unlocked first, and a waiter for a lower segment then finds it free.
 *
 * <p>A segment without changes only confirms that its locks lasted until now. If at most one
 * segment has changes, and they need no log, there is no intent, no commit record and no disk sync.
 *
 * @param needsMemory whether a segment that is full refuses new values
 */
record TwoPhaseCommit(
    LockingRun attempt,
    StepSender sender,
    ReadSet reads,
    SortedMap<Integer, Supplier<Changes>> changes,
    boolean needsMemory) {
  private static final int LARGE_STEPS_AT_ONCE = 2;

  /** The end of a commit; exactly one method is called. */
  interface Listener {
    void committed();

    /** Nothing was applied. The caller releases the locks that are not prepared. */
    void aborted(Reply cause);

    /** Only the anchor knows. The participants will ask it. */
    void unknown(Reply failure);
  }

  /**
   * A write that follows the release of a segment is ordered after this attempt. A snapshot with
   * that write must have the attempt's changes too, so a large request first stops being passable.
   */
  void run(Listener listener) {
    List<Integer> voters = new ArrayList<>(reads.segments());
    if (changes.isEmpty()) {
      vote(voters, listener);
      return;
    }
    boolean releasesSegments = voters.size() > changes.size();
    voters.remove(Integer.valueOf(anchor()));
    if (attempt.isLarge() && releasesSegments) {
      Step.Builder pin = sender.step(reads.of(anchor()).grant()).setPin(Pin.getDefaultInstance());
      requireAll(List.of(sender.read(anchor(), pin)), listener, () -> vote(voters, listener));
    } else {
      vote(voters, listener);
    }
  }

  private void vote(List<Integer> voters, Listener listener) {
    if (voters.isEmpty()) {
      decide(listener);
      return;
    }
    List<Integer> next = attempt.nextSegments(voters);
    requireAll(
        next.stream().map(this::voteOf).toList(),
        listener,
        () -> vote(voters.subList(next.size(), voters.size()), listener));
  }

  private SegmentRequest voteOf(int segment) {
    Supplier<Changes> changed = changes.get(segment);
    Step.Builder step = sender.step(reads.of(segment).grant());
    if (changed == null) {
      return sender.read(segment, step.setRelease(Release.getDefaultInstance()));
    }
    Changes own = changed.get();
    step.setPrepare(Prepare.newBuilder().setAnchor(anchor()).setChanges(own));
    return sender.write(segment, step, accessFor(own));
  }

  private void requireAll(List<SegmentRequest> steps, Listener listener, Runnable then) {
    sender.sendAll(
        steps,
        replies ->
            replies.values().stream()
                .filter(reply -> !StepStatus.OK.is(reply))
                .findFirst()
                .ifPresentOrElse(refusal -> abort(refusal, listener), then));
  }

  private void decide(Listener listener) {
    if (changes.isEmpty()) {
      listener.committed();
      return;
    }
    Changes own = changes.lastEntry().getValue().get();
    boolean recorded = changes.size() > 1 || own.hasLog() || !own.getLayout().isEmpty();
    Decide.Builder decide =
        Decide.newBuilder()
            .setChanges(own)
            .addAllParticipants(recorded ? changes.keySet() : List.of());
    DecisionInquiry inquiry = new DecisionInquiry(attempt, anchor(), attempt.driver().nanos());
    Step.Builder step = sender.step(reads.of(anchor()).grant()).setDecide(decide);
    sender
        .router()
        .submit(
            sender.write(anchor(), step, accessFor(own)),
            reply -> {
              // An inquiry cannot tell whether every member has the write.
              if (isUnknown(reply) && recorded && sender.level() != WriteLevel.ALL) {
                inquiry.ask(reply, outcome -> decided(outcome, listener));
              } else {
                decided(reply, listener);
              }
            });
  }

  private void decided(Reply reply, Listener listener) {
    if (StepStatus.OK.is(reply)) {
      ResolveQueue intents =
          new ResolveQueue(attempt.isLarge() ? LARGE_STEPS_AT_ONCE : Integer.MAX_VALUE);
      if (changes.lastEntry().getValue().get().hasLog()) {
        intents.add(sender, anchor(), () -> {});
      }
      prepared().reversed().forEach(segment -> intents.add(sender, segment, () -> {}));
      listener.committed();
    } else if (isUnknown(reply)) {
      listener.unknown(reply);
    } else {
      abort(reply, listener);
    }
  }

  private static boolean isUnknown(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() == ErrorCode.UNKNOWN;
  }

  private void abort(Reply cause, Listener listener) {
    prepared().forEach(segment -> sender.resolve(segment, /* commit= */ false));
    listener.aborted(cause);
  }

  private int anchor() {
    return changes.lastKey();
  }

  private List<Integer> prepared() {
    return changes.isEmpty() ? List.of() : List.copyOf(changes.headMap(anchor()).keySet());
  }

  private Access accessFor(Changes own) {
    return needsMemory
            && (own.getKeysAfterFlushCount() > 0
                || own.getKeysList().stream().anyMatch(KeyChange::hasHead))
        ? Access.GROW
        : Access.EDIT;
  }
}
