package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.Change;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.participant.Staging;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.function.BiConsumer;

/** Bugs in the steps of large requests. */
final class BrokenLargeRequests {
  private BrokenLargeRequests() {}

  private abstract static class OfLargeRequests implements Sabotage {
    @Override
    public boolean concernsLargeRequests() {
      return true;
    }
  }

  static Sabotage letsFollowersPass() {
    return new OfLargeRequests() {
      @Override
      public boolean reportsOutgrown() {
        return false;
      }
    };
  }

  static Sabotage locksNothing() {
    return wrapping(BrokenSteps.locksNothing());
  }

  /** The driver takes the pages that it has asked for as those of a file that is empty. */
  static Sabotage losesFetchedPages() {
    return new OfLargeRequests() {
      @Override
      public Reply stepReply(Step step, Reply given) {
        if (!step.hasFetch() || !(given instanceof Reply.Bulk)) {
          return given;
        }
        return new Reply.Bulk(
            Locked.newBuilder().addAllPages(step.getFetch().getPagesList()).build().toByteArray());
      }
    };
  }

  /** A staged head is removed as it would be by expiry, if it were not locked. */
  static Sabotage expiresStagedFiles() {
    return afterStep(
        KindCase.PREPARE,
        (view, step) -> {
          for (int file = 0; file < 2; file++) {
            view.maintenance().expire(Staging.keyOf(Steps.decode(step.getId()), file));
          }
        });
  }

  static Sabotage pinsNothing() {
    return wrapping(BrokenSteps.evaluating(KindCase.PIN, (view, step) -> Reply.OK));
  }

  static Sabotage keepsStagedFiles() {
    return afterStep(
        KindCase.STAGE,
        (view, step) -> {
          Key key = Staging.keyOf(Steps.decode(step.getId()), step.getStage().getFile());
          Entry head = view.storedEntries().get(key);
          if (head != null) {
            view.storedEntries()
                .put(key, new Change(head.value(), EntryHeader.NEVER, head.header().valueFlags()));
          }
        });
  }

  /** An intent names a key that the log does not change, in place of those that it does. */
  static Sabotage restoresOtherLocks() {
    return afterStep(
        KindCase.DECIDE,
        (view, step) -> {
          Changes.Builder changes = step.getDecide().getChanges().toBuilder();
          int anchor = changes.hasLog() ? step.getDecide().getParticipantsList().getLast() : 0;
          Key intent = TransactionRecord.intent(Steps.decode(step.getId()), anchor).keyOfPart(0);
          if (changes.hasLog() && view.storedEntries().header(intent) != null) {
            changes.getLogBuilder().setLockHashes(Steps.wrap(new byte[Integer.BYTES]));
            view.storedEntries().putSystem(intent, changes.build().toByteArray());
          }
        });
  }

  static Sabotage decidesWithoutRecord() {
    return afterStep(
        KindCase.DECIDE,
        (view, step) -> {
          if (step.getDecide().getChanges().hasLog()) {
            int anchor = step.getDecide().getParticipantsList().getLast();
            view.storedEntries()
                .remove(TransactionRecord.commit(Steps.decode(step.getId()), anchor).key());
          }
        });
  }

  /** The first Resolve step discards the parts that it has not applied. */
  static Sabotage appliesOnePart() {
    return afterStep(
        KindCase.RESOLVE,
        (view, step) -> view.maintenance().expire(Staging.keyOf(Steps.decode(step.getId()), 0)));
  }

  private static Sabotage afterStep(KindCase kind, BiConsumer<CommandView, Step> damage) {
    return wrapping(
        BrokenSteps.evaluating(
            kind,
            (view, step) -> {
              Reply reply = BrokenSteps.take(view, step.toBuilder());
              damage.accept((CommandView) view, step);
              return reply;
            }));
  }

  private static Sabotage wrapping(Sabotage steps) {
    return new OfLargeRequests() {
      @Override
      public SegmentRequest request(SegmentRequest asked) {
        return steps.request(asked);
      }
    };
  }
}
