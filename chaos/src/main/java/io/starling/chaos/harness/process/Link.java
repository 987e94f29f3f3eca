package io.starling.chaos.harness.process;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction between two servers: says when a packet arrives. Belongs to the thread that reads
 * the sender's packets, but for its condition, which any thread may change, and its hits, which any
 * may read. Times in nanoseconds.
 */
final class Link {
  private static final double NANOS_PER_SECOND = 1e9;

  /** Who waits for a slow line for less than that does not notice. */
  private static final long WAIT_NANOS_MIN = 50_000_000;

  /** What a slow line holds back for longer than this is dropped, as by any router. */
  private static final long QUEUE_NANOS_MAX = 1_000_000_000;

  private static final long[] NEVER = {};

  private final Line line;
  private final AtomicLong hits = new AtomicLong();
  private volatile LinkCondition condition = LinkCondition.CLEAR;
  private long lastDueAt;

  /** What a server sends goes over one line, whoever it is for. */
  static final class Line {
    private long freeAt;
  }

  /**
   * @param line of the sender, for conditions that limit it
   */
  Link(Line line) {
    this.line = line;
  }

  LinkCondition condition() {
    return condition;
  }

  void set(LinkCondition other) {
    condition = other;
  }

  /** How often its condition has changed how a packet fared. */
  long hits() {
    return hits.get();
  }

  /** Notes one more. */
  void hit() {
    hits.incrementAndGet();
  }

  /**
   * When a packet that was sent now arrives: never, once, or twice. In the order of sending, unless
   * it overtakes.
   */
  long[] arrivals(int bytes, long now, SplittableRandom random) {
    LinkCondition current = condition;
    if (random.nextDouble() < current.lost()) {
      hit();
      return NEVER;
    }
    long sentAt = now;
    if (current.bytesPerSecond() > 0) {
      long wait = Math.max(line.freeAt - now, 0);
      if (wait >= WAIT_NANOS_MIN) {
        hit();
      }
      if (wait > QUEUE_NANOS_MAX) {
        return NEVER;
      }
      sentAt = now + wait + (long) (bytes * NANOS_PER_SECOND / current.bytesPerSecond());
      line.freeAt = sentAt;
    }
    long dueAt = dueAt(sentAt, current, random);
    if (random.nextDouble() < current.doubled()) {
      hit();
      return new long[] {dueAt, dueAt};
    }
    return new long[] {dueAt};
  }

  /** Where some are to overtake the others, those that wait only make that possible. */
  private long dueAt(long sentAt, LinkCondition current, SplittableRandom random) {
    if (random.nextDouble() < current.overtaking()) {
      if (lastDueAt - sentAt > 0) {
        hit();
      }
      return sentAt;
    }
    long jitter = current.jitter().toNanos();
    long wait = current.delay().toNanos() + (jitter == 0 ? 0 : random.nextLong(jitter));
    if (wait > 0 && current.overtaking() == 0) {
      hit();
    }
    lastDueAt = Math.max(lastDueAt, sentAt + wait);
    return lastDueAt;
  }
}
