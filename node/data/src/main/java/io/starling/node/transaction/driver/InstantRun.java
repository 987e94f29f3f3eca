package io.starling.node.transaction.driver;

import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Release;
import java.util.List;

/** Carries out {@link TransactionRunner#atOneInstant}. */
final class InstantRun extends LockingRun {
  InstantRun(RunHost driver, List<byte[]> command, TransactionRunner.Listener listener) {
    super(driver, new Transaction(command, ClientContext.DEFAULT, WriteLevel.QUORUM), listener);
  }

  @Override
  LockingRun again(TransactionRunner.Listener listener) {
    return new InstantRun(driver(), transaction().arguments(), listener);
  }

  @Override
  void start() {
    for (int segment = 0; segment < reads().layout().segmentCount(); segment++) {
      reads().of(segment).needWhole();
    }
    advanceBehindBarriers();
  }

  @Override
  Lock.Builder request(int segment) {
    return super.request(segment).setPassesLarge(true);
  }

  @Override
  void locked() {
    Release release =
        Release.newBuilder().setLast(Steps.invocation(0, transaction().arguments())).build();
    List<SegmentRequest> requests =
        reads().segments().stream()
            .map(segment ->
                sender()
                    .read(segment, sender().step(reads().of(segment).grant()).setRelease(release)))
            .toList();
    sender()
        .sendAll(
            requests,
            replies ->
                replies.values().stream()
                    .filter(reply -> reply instanceof Reply.Failure || StepStatus.LOST.is(reply))
                    .findFirst()
                    .ifPresentOrElse(
                        this::failed,
                        () -> finish(new Reply.Array(List.copyOf(replies.values())))));
  }
}
