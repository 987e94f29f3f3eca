package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.process.ClientPort;

/**
 * What the command line chooses.
 *
 * @param port that the clients use
 * @param quotaCores of each node
 * @param share the load, as a part of what three flooded nodes serve
 * @param eventSecondsMax after which an event is given up
 * @param afterSeconds for which an event is watched after its end
 */
public record RebalanceSettings(
    ClientPort port,
    int segments,
    int segmentMegabytes,
    double quotaCores,
    double share,
    int warmUpSeconds,
    int eventSecondsMax,
    int afterSeconds) {}
