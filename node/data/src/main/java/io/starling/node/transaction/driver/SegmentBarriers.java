package io.starling.node.transaction.driver;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.transaction.proto.TransactionProto.Barrier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The barriers that one run has raised. They have an id of their own, so that they outlast its
 * grants, and removing them cannot touch a grant.
 */
final class SegmentBarriers {
  /** Enough for the longest wait for earlier transactions, and for locking afterwards. */
  private static final int HOLD_MILLIS = 3_000;

  private final StepSender sender;
  private final Set<Integer> segments = new TreeSet<>();

  SegmentBarriers(RunHost driver) {
    this.sender = driver.newAttempt(WriteLevel.QUORUM);
  }

  boolean covers(int segment) {
    return segments.contains(segment);
  }

  /**
   * Raises barriers, and waits until the transactions that were there before them have ended.
   *
   * @param then is given OK or a failure
   */
  void raise(List<Integer> more, Consumer<Reply> then) {
    segments.addAll(more);
    Barrier barrier = Barrier.newBuilder().setHoldMillis(HOLD_MILLIS).build();
    sender.sendAll(
        more.stream().map(each -> sender.read(each, sender.step(0).setBarrier(barrier))).toList(),
        replies ->
            then.accept(
                replies.values().stream()
                    .filter(SegmentBarriers::isFailure)
                    .findFirst()
                    .orElse(Reply.OK)));
  }

  /** Release 2a0d317b does not know the step and answers ERR. Its segments go without a barrier. */
  private static boolean isFailure(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() != ErrorCode.ERR;
  }

  void remove() {
    segments.forEach(segment -> sender.release(segment, 0));
  }
}
