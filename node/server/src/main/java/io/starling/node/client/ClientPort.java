package io.starling.node.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.starling.node.client.connection.Session;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.metrics.NodeMetrics;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the connections of one port share. Any thread.
 *
 * @param loops what the connections of each event loop share
 * @param nanoTime a monotonic clock
 */
record ClientPort(
    CommandDispatch dispatch,
    Supplier<ConnectionSettings> settings,
    ClientStatistics statistics,
    NodeMetrics metrics,
    ClientDirectory directory,
    MemoryBudget memory,
    Function<EventLoop, ClientLoop> loops,
    LongSupplier nanoTime) {
  private static final long POLL_MILLIS = 5;

  Session newSession(long id, EventExecutor loop) {
    Executor later = task -> loop.schedule(task, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return new Session(
        id, settings.get(), dispatch.newOrder(loop), metrics.of(loop).chains(), later);
  }
}
