package io.starling.node.client.pubsub;

import io.starling.node.client.io.TaskLoop;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers of one event loop that have messages. A turn writes to a bounded number of them,
 * and the others collect further messages meanwhile.
 */
final class DeliveryLine {
  /** About three milliseconds, in units of one message. */
  private static final int TURN_UNITS = 4_096;

  /** A write to a socket. */
  private static final int UNITS_PER_SUBSCRIBER = 16;

  private final TaskLoop loop;

  /** Each subscriber at most once. */
  private final ArrayDeque<Subscriber> waiting = new ArrayDeque<>();

  private boolean scheduled;

  DeliveryLine(TaskLoop loop) {
    this.loop = loop;
  }

  /** Any thread. */
  synchronized void add(Subscriber subscriber) {
    waiting.add(subscriber);
    if (!scheduled) {
      scheduled = true;
      loop.execute(this::takeTurn);
    }
  }

  private void takeTurn() {
    try {
      for (long left = TURN_UNITS; left > 0; ) {
        Subscriber next = poll();
        if (next == null) {
          return;
        }
        left -= UNITS_PER_SUBSCRIBER + next.leaveLine();
        next.drain();
      }
    } finally {
      endTurn();
    }
  }

  private synchronized @Nullable Subscriber poll() {
    return waiting.poll();
  }

  private synchronized void endTurn() {
    scheduled = !waiting.isEmpty();
    if (scheduled) {
      loop.schedule(this::takeTurn, 0);
    }
  }
}
