package io.starling.node.metrics;

import io.starling.node.chains.ChainSampler;

/**
 * What one event loop counts while it serves. Written by that loop only.
 *
 * @param commands that clients sent, of any kind
 * @param reads commands on keys that change nothing
 * @param writes commands on keys that may change something
 * @param scripts calls of scripts that are not declared read-only
 * @param failures commands answered with an error, other than an unknown outcome
 * @param unknowns commands whose outcome is unknown to the client
 * @param forwards requests sent on to the node that serves their segment
 * @param failovers attempts to take a segment over from a silent primary
 * @param inputBytes that clients sent
 * @param outputBytes that were sent to clients
 * @param latency from a command read to its reply sent
 * @param chains samples consecutive commands and segments
 * @param seals how long segments were served by nobody because they changed hands
 */
public record LoopMetrics(
    LoopCounter commands,
    LoopCounter reads,
    LoopCounter writes,
    LoopCounter scripts,
    LoopCounter failures,
    LoopCounter unknowns,
    LoopCounter forwards,
    LoopCounter failovers,
    LoopCounter inputBytes,
    LoopCounter outputBytes,
    LatencyBuckets latency,
    ChainSampler chains,
    LatencyBuckets seals) {
  LoopMetrics() {
    this(
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LoopCounter(),
        new LatencyBuckets(),
        new ChainSampler(),
        LatencyBuckets.ofMillis());
  }
}
