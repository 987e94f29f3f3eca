/**
 * Load generation and latency recording for benchmarks. {@code PacedLoad} schedules blocking
 * requests; {@code BenchLoad} drives {@code starling bench} in this process. Both are summarised as
 * {@code Latencies}.
 *
 * <p>Points in time are values of {@link System#nanoTime}. Recorders are thread-safe; one thread
 * controls a load.
 */
@NullMarked
package io.starling.chaos.harness.load;

import org.jspecify.annotations.NullMarked;
