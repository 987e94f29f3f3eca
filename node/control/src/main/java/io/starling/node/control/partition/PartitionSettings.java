package io.starling.node.control.partition;

import java.time.Duration;

/**
 * When a node changes the layout by itself.
 *
 * @param loadMax the share of one event loop that a segment or a learned group may need
 * @param bytesMax the same for its size
 * @param mergeAfter how long two segments must have been cold
 */
public record PartitionSettings(
    boolean learnsGroups, boolean splits, double loadMax, long bytesMax, Duration mergeAfter) {}
