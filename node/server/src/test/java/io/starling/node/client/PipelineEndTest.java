package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.FailedWrites;
import org.junit.jupiter.api.Test;

class PipelineEndTest {
  private static final long SECOND = 1_000_000_000;

  private final ConnectionOrder order =
      new ConnectionOrder((request, reply) -> {}, new FakeNode().layouts(), Runnable::run);
  private final PipelineEnd end = new PipelineEnd(order.losses());

  private void failWrite() {
    order.noteAwaitedWrite(Reply.failure(ErrorCode.UNKNOWN, "no answer"));
  }

  private boolean refusesRequest(long leftBytes, long nowNanos) {
    end.beforeRequest(leftBytes, nowNanos);
    return order.losses().any();
  }

  @Test
  void aRetryAfterTheErrorIsAccepted() {
    end.received(100);
    failWrite();
    end.beforeOutput(1, 1, /* tookAll= */ true);
    end.received(100);

    assertFalse(refusesRequest(100, 0));
  }

  @Test
  void whatArrivesBeforeTheErrorLeavesIsRefusedHoweverLateItIsTaken() {
    end.received(100);
    failWrite();
    end.received(100);
    assertTrue(refusesRequest(100, 0));

    end.beforeOutput(1, 1, /* tookAll= */ false);
    assertTrue(refusesRequest(50, 60 * SECOND));
  }

  @Test
  void itGoesOnWhileTheErrorWaitsBehindAnEarlierReply() {
    end.received(100);
    failWrite();
    end.beforeOutput(2, 0, /* tookAll= */ true);
    end.received(100);

    assertTrue(refusesRequest(100, 60 * SECOND));
  }

  @Test
  void inputWithoutAPauseIsRefusedForOneMoreSecond() {
    end.received(100);
    failWrite();
    end.beforeOutput(1, 1, /* tookAll= */ false);
    end.received(100);

    assertTrue(refusesRequest(100, 5 * SECOND));
    assertTrue(refusesRequest(60, 6 * SECOND - 1));
    assertFalse(refusesRequest(20, 6 * SECOND));
  }

  @Test
  void refusalsDoNotProlongIt() {
    end.received(100);
    failWrite();
    end.beforeOutput(1, 1, /* tookAll= */ true);
    order.noteAwaitedWrite(FailedWrites.REFUSAL);
    end.received(100);
    end.beforeOutput(1, 1, /* tookAll= */ false);

    assertFalse(refusesRequest(100, 0));
  }
}
