package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.harness.process.Hazelcast;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one run share.
 *
 * @param quick whether to measure fewer contestants, for less time
 * @param hazelcast null if it does not take part
 * @param idleJoins joins of Starling without load that were measured already, by number of entries
 */
record Comparison(
    boolean quick,
    RedisProducts products,
    @Nullable Hazelcast hazelcast,
    Map<Integer, Growth> idleJoins,
    PrintWriter progress) {}
