package io.starling.node.load;

/** Is told what each segment was asked, as it was measured: nothing is smoothed. */
@FunctionalInterface
public interface SegmentObserver {
  void observed(ObservedSegment between);
}
