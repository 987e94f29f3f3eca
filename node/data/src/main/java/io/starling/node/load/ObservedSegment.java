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
    long untilMillis) {

  /** What was asked in between. */
  public DemandCount asked() {
    return now.count().since(before.count());
  }

  /** The part of the processor time that a part of {@link #asked} took, which is not nothing. */
  public double processorSecondsOf(DemandCount part) {
    return processorSeconds * work(part) / work(asked());
  }

  private double work(DemandCount count) {
    return WorkCost.work(Demand.of(count, 0, seconds), now.primary()).here();
  }
}
