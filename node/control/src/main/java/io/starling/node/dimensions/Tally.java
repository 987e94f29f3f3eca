package io.starling.node.dimensions;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.node.dimensions.StepCounts.Count;
import io.starling.node.dimensions.StepCounts.SegmentCount;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.sketch.FrequentItems;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One event loop's samples in one step. Tracked values have exact counters. All others share a
 * sketch of fixed size, which finds the candidates for tracking.
 */
final class Tally {
  private final Map<String, Dimension> dimensions = new LinkedHashMap<>();
  private final Map<DimensionValue, int[]> pinned = new LinkedHashMap<>();
  private final int[] segments;

  private static final class Counter {
    int reads;
    int writes;

    void add(boolean mayWrite) {
      if (mayWrite) {
        writes++;
      } else {
        reads++;
      }
    }
  }

  private static final class Dimension {
    final Counter total = new Counter();
    final Map<String, Counter> tracked = new LinkedHashMap<>();
    final FrequentItems<String> reads = new FrequentItems<>(0);
    final FrequentItems<String> writes = new FrequentItems<>(0);

    void add(String value, boolean mayWrite) {
      total.add(mayWrite);
      Counter counter = tracked.get(value);
      if (counter != null) {
        counter.add(mayWrite);
      } else {
        (mayWrite ? writes : reads).add(Hashing.xxh3_64().hashCharsToLong(value), value);
      }
    }
  }

  Tally(Collection<DimensionValue> tracked, Collection<DimensionValue> pinned, int segmentCount) {
    tracked.forEach(value -> dimension(value).tracked.put(value.value(), new Counter()));
    pinned.forEach(value -> this.pinned.put(value, new int[segmentCount]));
    this.segments = new int[pinned.isEmpty() ? 0 : segmentCount];
  }

  private Dimension dimension(DimensionValue value) {
    return dimensions.computeIfAbsent(value.dimension(), _ -> new Dimension());
  }

  void add(int segment, List<DimensionValue> values, boolean mayWrite) {
    if (segments.length > 0) {
      segments[segment]++;
    }
    for (DimensionValue value : values) {
      dimension(value).add(value.value(), mayWrite);
      int[] bySegment = pinned.get(value);
      if (bySegment != null) {
        bySegment[segment]++;
      }
    }
  }

  /** The totals and the tracked values. */
  void forEachExact(Consumer<Count> visitor) {
    dimensions.forEach((name, dimension) -> {
      visitor.accept(new Count(name, "", dimension.total.reads, dimension.total.writes));
      dimension.tracked.forEach((value, counter) ->
          visitor.accept(new Count(name, value, counter.reads, counter.writes)));
    });
  }

  /** The frequent ones among the other values, with reads and writes apart. */
  void forEachCandidate(Consumer<Count> visitor) {
    dimensions.forEach((name, dimension) -> {
      dimension.reads.forEach((hash, value, samples, usual) ->
          visitor.accept(new Count(name, value, (int) samples, 0)));
      dimension.writes.forEach((hash, value, samples, usual) ->
          visitor.accept(new Count(name, value, 0, (int) samples)));
    });
  }

  void forEachPinned(BiConsumer<DimensionValue, List<SegmentCount>> visitor) {
    pinned.forEach((value, samples) -> visitor.accept(value, sparse(samples)));
  }

  List<SegmentCount> segments() {
    return sparse(segments);
  }

  private static List<SegmentCount> sparse(int[] samples) {
    return IntStream.range(0, samples.length)
        .filter(segment -> samples[segment] > 0)
        .mapToObj(segment -> new SegmentCount(segment, samples[segment]))
        .toList();
  }
}
