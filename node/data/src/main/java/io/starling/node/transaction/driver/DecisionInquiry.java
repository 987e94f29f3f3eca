package io.starling.node.transaction.driver;

import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.proto.TransactionProto.Inquire;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Asks the anchor for the outcome of a Decide whose reply was lost. The absence of a commit record
 * proves an abort only while the anchor cannot have removed one.
 *
 * @param sentNanos read before Decide was sent
 */
record DecisionInquiry(LockingRun run, int anchor, long sentNanos) {
  /** How long each primary of an anchor keeps the commit record that is meant for the driver. */
  static final Duration RETENTION = Duration.ofSeconds(5);

  /** Shorter by far more than clocks may drift. */
  private static final Duration WINDOW = Duration.ofSeconds(4);

  /** Passes on OK, ABORTED, or {@code unknown} if there is no answer in time. */
  void ask(Reply unknown, Consumer<Reply> outcome) {
    StepSender sender = run.sender();
    // Without its grant, a Decide that is still under way can no longer commit.
    sender.release(anchor, 0);
    Step.Builder step = sender.step(0).setInquire(Inquire.newBuilder().setParticipant(anchor));
    sender
        .router()
        .submit(
            sender.read(anchor, step),
            reply -> {
              if (StepStatus.COMMITTED.is(reply)) {
                outcome.accept(Reply.OK);
              } else if (run.driver().nanos() - sentNanos >= WINDOW.toNanos()) {
                outcome.accept(unknown);
              } else if (StepStatus.ABORTED.is(reply)) {
                outcome.accept(reply);
              } else {
                run.driver().executeAtNextTick(run, () -> ask(unknown, outcome));
              }
            });
  }
}
