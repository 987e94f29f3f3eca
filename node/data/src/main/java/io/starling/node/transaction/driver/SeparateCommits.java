package io.starling.node.transaction.driver;

import io.starling.node.command.Access;
import io.starling.node.command.Effect;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.string.MsetRest;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.evaluation.Evaluated;
import io.starling.node.transaction.proto.TransactionProto.Decide;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Ends an MSET that holds all its locks, in one round and without an intent: each segment applies
 * its changes and unlocks (docs/design/transactions.md#isolated-mset).
 */
record SeparateCommits(TransactionDriver driver, LoopRun attempt, Evaluated result) {
  void run() {
    StepSender sender = attempt.sender();
    List<SegmentRequest> steps = new ArrayList<>();
    result
        .changes()
        .forEach((segment, changes) -> {
          Step.Builder step = sender.step(attempt.reads().of(segment).grant());
          step.setDecide(Decide.newBuilder().setChanges(changes.get()));
          steps.add(sender.write(segment, step, Access.GROW));
        });
    sender.sendAll(steps, this::answered);
  }

  private void answered(SortedMap<Integer, Reply> replies) {
    List<Reply> refusals =
        replies.values().stream().filter(reply -> !StepStatus.OK.is(reply)).toList();
    if (refusals.isEmpty()) {
      attempt.committed();
      return;
    }
    Reply unknown = refusals.stream().filter(SeparateCommits::isUnknown).findFirst().orElse(null);
    if (unknown == null && refusals.size() == replies.size()) {
      attempt.aborted(refusals.getFirst());
      return;
    }
    Predicate<byte[]> isApplied =
        key ->
            StepStatus.OK.is(
                replies.getOrDefault(attempt.reads().layout().segmentOfKey(key), Reply.NIL));
    driver
        .services()
        .publish(
            result.effects().stream()
                .filter(effect ->
                    effect instanceof Effect.KeyEvent event && isApplied.test(event.key().bytes()))
                .toList(),
            null);
    if (unknown == null) {
      finishTheRest(isApplied);
    } else {
      attempt.abort(unknown);
    }
  }

  /** A move ends the locks of a segment, and that is no reason for an error. */
  private void finishTheRest(Predicate<byte[]> isApplied) {
    Transaction first = attempt.transaction();
    TransactionRunner.Listener client = attempt.abandon();
    driver.run(
        new Transaction(
            MsetRest.call(first.arguments(), isApplied), first.context(), first.level()),
        (reply, segments) ->
            client.finished(
                reply instanceof Reply.Failure cause ? partial(cause) : reply, segments));
  }

  private static boolean isUnknown(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() == ErrorCode.UNKNOWN;
  }

  private static Reply partial(Reply.Failure cause) {
    return Reply.failure(
        ErrorCode.UNKNOWN, "command may be partially applied across segments: " + cause.line());
  }
}
