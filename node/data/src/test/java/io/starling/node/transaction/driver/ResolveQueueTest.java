package io.starling.node.transaction.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.StepStatus;
import io.starling.storage.keyspace.TransactionId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResolveQueueTest {
  private final List<Integer> asked = new ArrayList<>();
  private final List<Integer> ended = new ArrayList<>();
  private final List<SegmentRouter.ReplyReceiver> steps = new ArrayList<>();
  private final ResolveQueue queue = new ResolveQueue(1);

  ResolveQueueTest() {
    SegmentRouter router =
        (request, receiver) -> {
          asked.add(request.segment());
          steps.add(receiver);
        };
    StepSender sender = new StepSender(router, new TransactionId(1, 1), Levels.WriteLevel.QUORUM);
    List.of(0, 1, 2).forEach(segment -> queue.add(sender, segment, () -> ended.add(segment)));
  }

  @Test
  void segmentsTakeTurnsOneStepAtATime() {
    assertEquals(List.of(0), asked);

    steps.getLast().receive(StepStatus.PENDING.reply());
    steps.getLast().receive(Reply.OK);
    steps.getLast().receive(TransactionDriver.INTERNAL_ERROR);
    steps.getLast().receive(Reply.OK);

    assertEquals(List.of(0, 1, 2, 0), asked);
    assertEquals(List.of(1, 2, 0), ended);
  }

  @Test
  void aStalledSegmentIsPassed() {
    queue.passStalled();
    assertEquals(List.of(0), asked);

    queue.passStalled();
    steps.getFirst().receive(Reply.OK);
    assertEquals(List.of(0, 1), asked);

    steps.getLast().receive(Reply.OK);
    assertEquals(List.of(0, 1, 2), asked);
  }
}
