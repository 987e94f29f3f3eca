package io.starling.node.loop;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Schedules the ticks of a loop, which may sleep between two of them. Confined to that loop. */
final class LoopTimer {
  static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final EventLoop eventLoop;
  private final LongSupplier tick;
  private @Nullable Future<?> next;
  private boolean sleeping;
  private boolean hadInput;
  private boolean stopped;

  /**
   * @param tick returns the nanoseconds until the next one; an exception ends all ticks
   */
  LoopTimer(EventLoop eventLoop, LongSupplier tick) {
    this.eventLoop = eventLoop;
    this.tick = tick;
  }

  void start() {
    schedule(TICK_NANOS);
  }

  void stop() {
    stopped = true;
    cancel();
  }

  /** Notes an input that may need ticks, and ends a sleep. */
  void wake() {
    hadInput = true;
    if (sleeping) {
      cancel();
      schedule(TICK_NANOS);
    }
  }

  /** Whether {@link #wake} was called since the previous call. */
  boolean takeInput() {
    boolean taken = hadInput;
    hadInput = false;
    return taken;
  }

  private void run() {
    sleeping = false;
    schedule(tick.getAsLong());
  }

  private void schedule(long nanos) {
    sleeping = nanos > TICK_NANOS;
    if (!stopped) {
      next = eventLoop.schedule(this::run, nanos, TimeUnit.NANOSECONDS);
    }
  }

  private void cancel() {
    if (next != null) {
      next.cancel(false);
    }
  }
}
