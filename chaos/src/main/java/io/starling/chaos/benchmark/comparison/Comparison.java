package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.benchmark.targets.TargetTable;
import io.starling.chaos.harness.process.Hazelcast;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one run share.
 *
 * @param quick whether to measure fewer contestants, for less time
 * @param hazelcast null if it does not take part
 */
record Comparison(
    boolean quick,
    RedisProducts products,
    @Nullable Hazelcast hazelcast,
    TargetTable targets,
    PrintWriter progress) {}
