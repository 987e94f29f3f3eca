package io.starling.node.dimensions;

import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.sketch.SampleDistance;
import java.util.List;
import java.util.Optional;

/**
 * The samples that one node took in one step. Sent between nodes as JSON.
 *
 * @param patterns the node's {@code key-patterns}
 * @param step how many steps the node has completed since it started
 * @param seconds the measured length of the step
 * @param values the tracked values and the candidates; the empty value is a dimension's total
 * @param segments the samples of all keys; empty unless a value is pinned
 * @param pinned one for each value that was pinned during the whole step
 */
public record StepCounts(
    String patterns,
    long step,
    double seconds,
    List<Count> values,
    List<SegmentCount> segments,
    List<Pinned> pinned) {
  public static final long STEP_MILLIS = 5_000;

  /** The samples of one value. */
  public record Count(String dimension, String value, int reads, int writes) {
    DimensionValue key() {
      return new DimensionValue(dimension, value);
    }

    int samples() {
      return reads + writes;
    }

    Count plus(Count other) {
      return new Count(dimension, value, reads + other.reads, writes + other.writes);
    }
  }

  /** The samples in one segment. */
  public record SegmentCount(int segment, int samples) {}

  /** Where the samples of a pinned value fell. */
  public record Pinned(String dimension, String value, List<SegmentCount> segments) {
    DimensionValue key() {
      return new DimensionValue(dimension, value);
    }
  }

  /** The answer of a node that has not completed a step. */
  public static StepCounts none(KeyPatterns patterns) {
    return new StepCounts(patterns.toString(), 0, 0, List.of(), List.of(), List.of());
  }

  /** Why these counts cannot be used, worded to follow the node's name. */
  public Optional<String> objection(KeyPatterns expected) {
    if (!patterns.equals(expected.toString())) {
      return Optional.of(
          patterns.isEmpty() ? "has no key-patterns" : "has other key-patterns: " + patterns);
    }
    boolean regular = Math.abs(1000 * seconds - STEP_MILLIS) < STEP_MILLIS / 2.0;
    return regular ? Optional.empty() : Optional.of("has just started or was stalled");
  }

  double perSecond(int samples) {
    return SampleDistance.MEAN * samples / seconds;
  }
}
