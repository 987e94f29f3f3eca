package io.starling.node.client;

import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.limits.ConnectionClock;
import io.starling.node.client.reply.ReplyStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Decides whether a connection has been idle or stalled for too long.
 *
 * @param takesInput whether the connection could take a request now; in the event loop
 */
record ConnectionTimeouts(
    ClientPort port,
    ClientSocket socket,
    Executor loop,
    ConnectionClock clock,
    ReplyStream replies,
    InputMemory memory,
    BooleanSupplier takesInput) {
  /** Notes whether the client reads its replies; in the event loop. */
  void noteOutput(long nowNanos) {
    boolean unread = !socket.isWritable();
    clock.outputStalled(unread, unread ? replies.takenBytes() : 0, nowNanos);
  }

  /**
   * Checks from any thread, and confirms in the event loop before it closes.
   *
   * @param waiting whether the client waits for the node although no reply is due
   */
  void closeIfOverdue(long nowNanos, BooleanSupplier waiting, Consumer<String> close) {
    if (memory.isInUse() || overdue(nowNanos, waiting).isPresent()) {
      loop.execute(() -> check(waiting).ifPresent(close));
    }
  }

  private Optional<String> check(BooleanSupplier waiting) {
    long now = port.nanoTime().getAsLong();
    noteOutput(now);
    // A client that is still sending its pipeline cannot be expected to read.
    if (socket.isWritable() ? !takesInput.getAsBoolean() : memory.isWaiting() && replies.isIdle()) {
      clock.excuse(now);
    }
    if (memory.isInUse() && clock.isTooSlow(now) && port.memory().arguments().isCongested()) {
      return Optional.of(
          "its request or transaction is incomplete and holds memory that others wait for");
    }
    return overdue(now, waiting);
  }

  private Optional<String> overdue(long nowNanos, BooleanSupplier waiting) {
    boolean idle = replies.isIdle() && !waiting.getAsBoolean();
    return clock.overdue(
        nowNanos, idle ? port.settings().get().limits().idleTimeout() : Duration.ZERO);
  }
}
