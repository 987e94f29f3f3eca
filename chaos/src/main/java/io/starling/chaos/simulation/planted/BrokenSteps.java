package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Resolve;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.storage.keyspace.TransactionId;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Bugs in the steps of transactions across segments. */
final class BrokenSteps {
  private BrokenSteps() {}

  /** Reads under a lock that is released at once, and grants one on no key. */
  static Sabotage locksNothing() {
    return evaluating(
        KindCase.LOCK,
        (view, step) -> {
          Step.Builder brief = Steps.of(new TransactionId(0, 0));
          Reply read = take(view, brief.setLock(step.getLock()));
          take(view, brief.setRelease(Release.getDefaultInstance()));
          if (!(read instanceof Reply.Bulk(byte[] entries))) {
            return read;
          }
          long grant = step.getGrant() == 0 ? emptyGrant(view, step) : step.getGrant();
          return new Reply.Bulk(
              Steps.parse(Locked.parser(), entries).toBuilder()
                  .setGrant(grant)
                  .build()
                  .toByteArray());
        });
  }

  static Sabotage skipsValidation() {
    return mistaking(
        step -> step.hasRelease() && !step.getRelease().hasLast(), StepStatus.LOST::is, Reply.OK);
  }

  static Sabotage ignoresVotes() {
    return mistaking(Step::hasPrepare, reply -> true, Reply.OK);
  }

  static Sabotage decidesWithoutGrant() {
    return withoutGrant(KindCase.DECIDE);
  }

  static Sabotage preparesWithoutGrant() {
    return withoutGrant(KindCase.PREPARE);
  }

  static Sabotage rerunsAfterUnknown() {
    return mistaking(
        Step::hasDecide, reply -> reply instanceof Reply.Failure, StepStatus.LOST.reply());
  }

  static Sabotage appliesAbortedIntents() {
    return evaluating(
        KindCase.RESOLVE,
        (view, step) ->
            take(view, step.toBuilder().setResolve(Resolve.newBuilder().setCommit(true))));
  }

  static Sabotage abortsWithoutRevoking() {
    return mistaking(Step::hasInquire, StepStatus.PENDING::is, StepStatus.ABORTED.reply());
  }

  static Sabotage forgetsBeforeSettling() {
    return evaluating(
        KindCase.SETTLE, (view, step) -> new Reply.Bulk(step.getSettle().toByteArray()));
  }

  static Sabotage neverForgets() {
    return evaluating(KindCase.FORGET, (view, step) -> Reply.OK);
  }

  /**
   * The driver does not learn that a key that it has read expires before the transaction's time.
   */
  static Sabotage overlooksDeadlines() {
    return new Sabotage() {
      @Override
      public Reply stepReply(Step step, Reply given) {
        if (!step.hasLock() || !(given instanceof Reply.Bulk(byte[] locked))) {
          return given;
        }
        return new Reply.Bulk(
            Steps.parse(Locked.parser(), locked).toBuilder()
                .setNextDeadlineMillis(Long.MAX_VALUE)
                .build()
                .toByteArray());
      }
    };
  }

  private static Sabotage withoutGrant(KindCase kind) {
    return evaluating(
        kind,
        (view, step) -> {
          Reply reply = take(view, step.toBuilder());
          return StepStatus.LOST.is(reply)
              ? take(view, step.toBuilder().setGrant(emptyGrant(view, step)))
              : reply;
        });
  }

  private static long emptyGrant(SegmentView view, Step step) {
    Reply reply =
        take(
            view,
            step.toBuilder()
                .setGrant(0)
                .setLock(Lock.newBuilder().setHoldMillis(step.getLock().getHoldMillis())));
    return Steps.parse(Locked.parser(), ((Reply.Bulk) reply).bytes()).getGrant();
  }

  static Reply take(SegmentView view, Step.Builder step) {
    return view.takeStep(step.build().toByteArray());
  }

  static Sabotage evaluating(KindCase kind, BiFunction<SegmentView, Step, Reply> broken) {
    return BrokenCommands.replacing(
        "segment.transaction",
        (view, words) -> {
          Step step = Steps.parse(Step.parser(), words.get(1));
          return step.getKindCase() == kind
              ? broken.apply(view, step)
              : view.takeStep(words.get(1));
        });
  }

  static Sabotage mistaking(Predicate<Step> steps, Predicate<Reply> replies, Reply instead) {
    return new Sabotage() {
      @Override
      public Reply stepReply(Step step, Reply given) {
        return steps.test(step) && replies.test(given) ? instead : given;
      }
    };
  }
}
