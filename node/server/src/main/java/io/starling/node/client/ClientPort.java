package io.starling.node.client;

import io.netty.channel.EventLoop;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.metrics.NodeMetrics;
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
    LongSupplier nanoTime) {}
