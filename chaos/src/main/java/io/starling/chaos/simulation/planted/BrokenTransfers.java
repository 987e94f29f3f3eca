package io.starling.chaos.simulation.planted;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.participant.Staging;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Bugs in the transfers of keys between segments. */
final class BrokenTransfers {
  private BrokenTransfers() {}

  static Sabotage ignoresGenerations() {
    return changing(asked -> asked.in(asked.context().routedBy(Integer.MAX_VALUE)));
  }

  static Sabotage locksByOldLayout() {
    return editing(
        KindCase.LOCK,
        step -> {
          if (step.getLock().getNextLayout().isEmpty()) {
            step.getLockBuilder().setLayoutVersion(Integer.MAX_VALUE);
          }
        });
  }

  static Sabotage dropsBatches() {
    return inStep(
        KindCase.IMPORT_KEYS, (view, step) -> Reply.number(step.getImportKeys().getDigest()));
  }

  /** The source discards the log of its removals. */
  static Sabotage keepsExportedKeys() {
    return inStep(
        KindCase.EXPORT_KEYS,
        (view, step) -> {
          Reply reply = BrokenSteps.take(view, step.toBuilder());
          ((CommandView) view).maintenance().expire(Staging.keyOf(Steps.decode(step.getId()), 0));
          return reply;
        });
  }

  static Sabotage preparesWithoutLayout() {
    return editing(
        KindCase.PREPARE, step -> step.getPrepareBuilder().getChangesBuilder().clearLayout());
  }

  /** The layouts that nodes learn do not say which segments gained keys from higher ones. */
  static Sabotage hidesDescents() {
    return editing(
        KindCase.LOCK,
        step -> {
          if (!step.getLock().getNextLayout().isEmpty()) {
            Layout.Builder next =
                SegmentLayout.decode(step.getLock().getNextLayout().asReadOnlyByteBuffer())
                    .state()
                    .toBuilder();
            IntStream.range(0, next.getLastDescentsCount())
                .forEach(segment -> next.setLastDescents(segment, 0));
            step.getLockBuilder().setNextLayout(next.build().toByteString());
          }
        });
  }

  /** A read finds only the keys that the target has applied, although it has stored the layout. */
  static Sabotage readsPastTheLog() {
    return new BrokenLocks((primary, request) -> {
      SegmentCopy copy = Objects.requireNonNull(primary.copy());
      return !request.mayWrite()
          && request.firstKey() != null
          && Staging.hasLogUnderIntent(copy)
          && copy.census().databases().generation(request.segment())
              == request.context().layoutVersion();
    });
  }

  static Sabotage ignoresVotes() {
    return BrokenSteps.mistaking(
        step -> !step.getPrepare().getChanges().getLayout().isEmpty(), reply -> true, Reply.OK);
  }

  static Sabotage passesTransactions() {
    return editing(
        KindCase.LOCK,
        step -> {
          if (!step.getLock().getNextLayout().isEmpty()) {
            step.getLockBuilder().setWholeSegment(false);
          }
        });
  }

  static Sabotage exportsHalf() {
    return editing(
        KindCase.EXPORT_KEYS,
        step -> {
          FindKeys.Builder keys = step.getExportKeysBuilder().getKeysBuilder();
          keys.setEndSlot((keys.getFirstSlot() + keys.getEndSlot()) / 2);
        });
  }

  private static Sabotage editing(KindCase kind, Consumer<Step.Builder> edit) {
    return inStep(
        kind,
        (view, step) -> {
          Step.Builder changed = step.toBuilder();
          edit.accept(changed);
          return BrokenSteps.take(view, changed);
        });
  }

  static Sabotage inStep(KindCase kind, BiFunction<SegmentView, Step, Reply> broken) {
    return changing(BrokenSteps.evaluating(kind, broken)::request);
  }

  static Sabotage changing(UnaryOperator<SegmentRequest> change) {
    return new Sabotage() {
      @Override
      public boolean concernsTransfers() {
        return true;
      }

      @Override
      public SegmentRequest request(SegmentRequest asked) {
        return change.apply(asked);
      }
    };
  }
}
