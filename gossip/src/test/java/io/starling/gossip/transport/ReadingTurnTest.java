package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection whose turn is over after its first read, and from which more keeps coming. */
final class ReadingTurnTest {
  private static final int READ_BYTES = 100;
  private static final int ASIDE_MAX = 3;

  private final EmbeddedChannel channel =
      new EmbeddedChannel(new ReadingTurn(ASIDE_MAX * READ_BYTES));
  private final List<ByteBuf> come = new ArrayList<>();

  @BeforeEach
  void useUpTheTurn() {
    channel.freezeTime();
    come(1);
    channel.advanceTimeBy(1, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void come(int reads) {
    for (int i = 0; i < reads; i++) {
      come.add(Unpooled.buffer().writeInt(come.size()).writeZero(READ_BYTES - Integer.BYTES));
      channel.pipeline().fireChannelRead(come.getLast());
    }
  }

  private List<Object> taken() {
    return List.copyOf(channel.inboundMessages());
  }

  @Test
  void whatStillComesWaitsUntilTheLoopHasBeenRound() {
    come(ASIDE_MAX);
    assertEquals(come.subList(0, 1), taken());
    assertFalse(channel.config().isAutoRead());
    channel.runPendingTasks();
    assertEquals(come, taken());
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void beyondItsBoundTheOldestIsTakenAtOnce() {
    come(ASIDE_MAX + 2);
    assertEquals(come.subList(0, 3), taken());
    channel.runPendingTasks();
    assertEquals(come, taken());
  }

  @Test
  void whatWaitsIsReleasedWithTheConnection() {
    come(1);
    channel.pipeline().removeFirst();
    assertEquals(0, come.getLast().refCnt());
  }
}
