package io.starling.node.load;

/**
 * What a loop knows of one of its segments.
 *
 * @param primary whether this node is its primary
 * @param keys entries with a value in the own copy
 * @param bytes that the own copy takes
 * @param commitNanos that its writes have waited for a majority so far, all together
 * @param waiting requests for it that have no reply yet
 * @param keyShares how much of the recent commands is on single keys
 */
public record SegmentMeasure(
    int segment,
    boolean primary,
    long keys,
    long bytes,
    long commitNanos,
    int waiting,
    KeyShares keyShares,
    DemandCount count) {}
