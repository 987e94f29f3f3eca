package io.starling.node.load;

import java.util.List;

/** Says what is to be expected of segments; in the thread of the {@link LoadTracker}. */
public interface Expectations {
  /** Expects nothing of the future. */
  Expectations NONE =
      new Expectations() {
        @Override
        public List<Integer> momentsSeconds() {
          return List.of();
        }

        @Override
        public List<ExpectedDemand> of(int segment) {
          return List.of();
        }

        @Override
        public double risk(int segment) {
          return 0;
        }
      };

  /** How far ahead the moments are that are looked at, the nearest first. */
  List<Integer> momentsSeconds();

  /** What a segment will be asked at each of these moments. */
  List<ExpectedDemand> of(int segment);

  /** Whether a segment is in trouble, or about to be: 0 to 1. */
  double risk(int segment);

  /** How much of the reads in a segment's expected demand this node will answer. */
  default ReadSplit readSplit(int segment) {
    return ReadSplit.NONE;
  }
}
