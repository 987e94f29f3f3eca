package io.starling.node.loop;

import io.netty.channel.EventLoop;
import io.starling.antientropy.sync.CopyWorker;
import io.starling.node.platform.Threads;
import io.starling.storage.segment.StoreFullException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that does an event loop's share of bulk transfers. It ends when idle. Each transfer
 * has at most one job queued, and their number is bounded.
 */
final class CopyThread implements CopyWorker {
  private static final Logger LOG = LoggerFactory.getLogger(CopyThread.class);
  private static final long IDLE_SECONDS = 5;

  private final EventLoop loop;
  private final Executor thread =
      new ThreadPoolExecutor(
          0,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Threads.daemon("starling-copy"));

  CopyThread(EventLoop loop) {
    this.loop = loop;
  }

  @Override
  public void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    thread.execute(() -> {
      RuntimeException failure = attempt(work);
      try {
        loop.execute(() -> then.accept(failure));
      } catch (RejectedExecutionException stopped) {
        LOG.debug("The node stopped during a bulk transfer", stopped);
      }
    });
  }

  private static @Nullable RuntimeException attempt(Runnable work) {
    try {
      work.run();
      return null;
    } catch (StoreFullException full) {
      return full;
    } catch (RuntimeException | Error failure) {
      LOG.warn("A bulk transfer failed and will be retried", failure);
      return new IllegalStateException(failure);
    }
  }
}
