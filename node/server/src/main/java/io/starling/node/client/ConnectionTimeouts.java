package io.starling.node.client;

import io.netty.channel.Channel;
import io.starling.node.client.limits.ConnectionClock;
import io.starling.node.client.reply.ReplyStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Decides whether a connection has been idle or stalled for too long. */
record ConnectionTimeouts(
    ClientPort port, Channel channel, ConnectionClock clock, ReplyStream replies) {
  /** Notes whether the client reads its replies; in the event loop. */
  void noteOutput(long nowNanos) {
    boolean unread = !channel.isWritable();
    clock.outputStalled(unread, unread ? replies.takenBytes() : 0, nowNanos);
  }

  /**
   * Checks from any thread, and confirms in the event loop before it closes.
   *
   * @param waiting whether the client waits for the node although no reply is due
   */
  void closeIfOverdue(long nowNanos, BooleanSupplier waiting, Consumer<String> close) {
    if (overdue(nowNanos, waiting).isPresent()) {
      channel
          .eventLoop()
          .execute(
              () -> {
                long now = port.nanoTime().getAsLong();
                noteOutput(now);
                overdue(now, waiting).ifPresent(close);
              });
    }
  }

  private Optional<String> overdue(long nowNanos, BooleanSupplier waiting) {
    boolean idle = replies.isIdle() && !waiting.getAsBoolean();
    return clock.overdue(
        nowNanos, idle ? port.settings().get().limits().idleTimeout() : Duration.ZERO);
  }
}
