/**
 * Benchmarks in which a node joins, or segments move, under load.
 *
 * <p>{@code GrowingCluster} drives the nodes. {@code GrowRun} is {@code starling grow}, which
 * checks every reply at a moderate rate. {@code LoadedGrowth} and {@code WrittenMoves} are parts of
 * {@code starling compare} and take a {@code PhasedRun} at a share of peak throughput through its
 * phases.
 *
 * <p>One thread runs a benchmark; loads and probes have their own threads.
 */
@NullMarked
package io.starling.chaos.benchmark.growth;

import org.jspecify.annotations.NullMarked;
