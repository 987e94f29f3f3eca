package io.starling.node.control;

import io.starling.gossip.status.Resources;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import java.util.List;

/**
 * The load counters of a node at one instant.
 *
 * @param loops the latest measurement of each event loop
 * @param latencyCounts commands since the start, by latency bucket
 * @param commands commands received from this node's clients since the start
 */
public record LoadSample(
    Resources capacity,
    MachineReading machine,
    List<LoopMeasure> loops,
    long[] latencyCounts,
    long commands) {}
