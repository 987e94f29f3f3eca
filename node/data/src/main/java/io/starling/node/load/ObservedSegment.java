package io.starling.node.load;

/**
 * A segment between two measures, in which its role has not changed.
 *
 * @param processorSeconds that it took in between, as far as is known what its work costs
 * @param seconds in between, more than none
 * @param untilMillis wall-clock time of the later one
 */
public record ObservedSegment(
    SegmentMeasure before,
    SegmentMeasure now,
    double processorSeconds,
    double seconds,
    long untilMillis) {}
