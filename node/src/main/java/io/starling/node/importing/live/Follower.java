package io.starling.node.importing.live;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Applies the spooled stream. Any thread may read its counters. */
final class Follower {
  private final SourceLink link;
  private final Spool spool;
  private final CommandStream stream;
  private final BatchApplier applier;
  private final TargetHold hold;
  private final AtomicLong writes = new AtomicLong();
  private volatile long offset;
  private long activeAtNanos = System.nanoTime();

  Follower(
      SourceLink link, Spool spool, CommandStream stream, BatchApplier applier, TargetHold hold) {
    this.link = link;
    this.spool = spool;
    this.stream = stream;
    this.applier = applier;
    this.hold = hold;
    this.offset = stream.offset();
  }

  /** Applies one batch that ends by this offset, or waits briefly for one. */
  void step(long offsetMax) throws IOException {
    hold.requireHeld();
    long received = link.received().offset();
    if (received == offset) {
      spool.awaitBytes();
      return;
    }
    long activityBefore = stream.activity();
    List<SourceWrite> batch = stream.nextBatch(Math.min(received, offsetMax));
    applier.apply(batch);
    writes.addAndGet(batch.size());
    offset = stream.offset();
    if (stream.activity() != activityBefore) {
      activeAtNanos = System.nanoTime();
    }
  }

  /** Whether {@link #step} would not wait. */
  boolean hasInput() {
    return link.received().offset() != offset || spool.hasFailed();
  }

  void catchUpTo(long wanted) throws IOException {
    while (offset < wanted) {
      step(wanted);
    }
  }

  /** Whether the target can still be brought to exactly this position. */
  boolean canReach(Source.Position position) {
    return position.history().equals(link.received().history()) && position.offset() >= offset;
  }

  boolean isIdleFor(Duration time) {
    return System.nanoTime() - activeAtNanos >= time.toNanos();
  }

  long activity() {
    return stream.activity();
  }

  boolean repliesLost() {
    return applier.repliesLost();
  }

  long offset() {
    return offset;
  }

  long writes() {
    return writes.get();
  }
}
