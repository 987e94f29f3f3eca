package io.starling.node.dimensions;

import io.starling.node.dimensions.StepCounts.Count;
import io.starling.node.dimensions.StepCounts.Pinned;
import io.starling.node.dimensions.StepCounts.SegmentCount;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPatterns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Turns the tallies of this node's event loops into {@link StepCounts}. */
final class NodeCounter {
  /** For each dimension and step; less frequent ones count only in the total. */
  private static final int CANDIDATES_MAX = 32;

  /** Shared equally by the pinned values, so that the counts fit in one response. */
  private static final int SEGMENT_COUNTS_MAX = 8_192;

  private final KeyPatterns patterns;
  private final List<DimensionSampler> samplers = new ArrayList<>();
  private long steps;

  NodeCounter(KeyPatterns patterns) {
    this.patterns = patterns;
  }

  DimensionSampler newSampler() {
    samplers.add(new DimensionSampler(patterns));
    return samplers.getLast();
  }

  StepCounts endStep(double seconds, Supplier<Tally> next) {
    Map<DimensionValue, Count> exact = new TreeMap<>();
    Map<DimensionValue, Count> candidates = new TreeMap<>();
    Map<DimensionValue, List<SegmentCount>> bySegment = new TreeMap<>();
    List<SegmentCount> segments = new ArrayList<>();
    for (DimensionSampler sampler : samplers) {
      Tally tally = sampler.swap(next.get());
      tally.forEachExact(count -> exact.merge(count.key(), count, Count::plus));
      tally.forEachCandidate(count -> candidates.merge(count.key(), count, Count::plus));
      tally.forEachPinned((value, counts) ->
          bySegment.computeIfAbsent(value, _ -> new ArrayList<>()).addAll(counts));
      segments.addAll(tally.segments());
    }
    List<Count> values = new ArrayList<>(exact.values());
    values.removeIf(count -> count.samples() == 0);
    for (String dimension : patterns.dimensions()) {
      candidates.values().stream()
          .filter(count -> count.dimension().equals(dimension))
          .sorted(Comparator.comparingInt(Count::samples).reversed())
          .limit(CANDIDATES_MAX)
          .forEach(values::add);
    }
    List<Pinned> pinned = new ArrayList<>();
    bySegment.forEach((value, counts) ->
        pinned.add(
            new Pinned(
                value.dimension(),
                value.value(),
                busiest(counts, SEGMENT_COUNTS_MAX / bySegment.size()))));
    return new StepCounts(patterns.toString(), ++steps, seconds, values, segments, pinned);
  }

  private static List<SegmentCount> busiest(List<SegmentCount> counts, int limit) {
    return counts.stream()
        .sorted(Comparator.comparingInt(SegmentCount::samples).reversed())
        .limit(limit)
        .toList();
  }
}
