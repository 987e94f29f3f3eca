package io.starling.node.client.io;

import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An event loop of the server. */
public record NettyLoop(EventExecutor loop) implements TaskLoop {
  @Override
  public void execute(Runnable task) {
    EventExecutor caller = otherCallingLoop();
    if (caller != null && loop instanceof AbstractEventExecutor queue) {
      // Waking a loop is a system call, and the caller may hold a lock that loops share.
      queue.lazyExecute(task);
      caller.execute(this::wake);
    } else {
      loop.execute(task);
    }
  }

  private @Nullable EventExecutor otherCallingLoop() {
    if (!loop.inEventLoop() && loop.parent() != null) {
      for (EventExecutor sibling : loop.parent()) {
        if (sibling.inEventLoop() && !sibling.isShuttingDown()) {
          return sibling;
        }
      }
    }
    return null;
  }

  private void wake() {
    if (!loop.isShuttingDown()) {
      loop.execute(() -> {});
    }
  }

  @Override
  public Timer schedule(Runnable task, long delayNanos) {
    Future<?> scheduled = loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public boolean isCurrent() {
    return loop.inEventLoop();
  }

  @Override
  public boolean isStopping() {
    return loop.isShuttingDown();
  }
}
