package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.reply.Reply;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Notes when a segment was unavailable to a port: a request failed, or took about a second. */
final class RequestDelays {
  /** A pop skips a segment that has failed for one renewal period, by a clock that may drift. */
  private static final long SLOW_NANOS = LocalWaits.RENEWAL.toNanos() * 9 / 10;

  private final EventQueue queue;
  private final SequencedMap<Long, Long> sentNanos = new LinkedHashMap<>();
  private long nextRequest;
  private long troubleNanos = -1;

  RequestDelays(EventQueue queue) {
    this.queue = queue;
  }

  /** Returns what takes its reply. */
  Consumer<Reply> sent() {
    long request = nextRequest++;
    long now = queue.nowNanos();
    sentNanos.put(request, now);
    return reply -> {
      sentNanos.remove(request);
      if (reply instanceof Reply.Failure || queue.nowNanos() - now >= SLOW_NANOS) {
        troubleNanos = queue.nowNanos();
      }
    };
  }

  /** Whether a pop that has run from then until now may have skipped a segment. */
  boolean excusesSkipSince(long nanos) {
    long slowBefore = queue.nowNanos() - SLOW_NANOS;
    return nanos <= slowBefore
        && (troubleNanos >= nanos
            || (!sentNanos.isEmpty() && sentNanos.firstEntry().getValue() <= slowBefore));
  }
}
