package io.starling.node.cli.series;

import io.starling.node.table.SamplingGrid;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gathers samples as they come from a file, by segment if they have keys, and makes evenly spaced
 * series of them.
 */
final class Segments {
  private static final int STEPS_MAX = 10_000_000;
  private static final int SAMPLES_MAX = 20_000_000;
  private static final long ALL_STEPS_MAX = 80_000_000;
  private static final int GRID_SAMPLES = 1 << 20;
  private static final long SECOND_MILLIS = 1000;

  private final SegmentLayout layout;
  private final Samples[] segments;
  private final boolean keyed;
  private final boolean events;
  private long held;

  /**
   * @param keyed whether samples of the same time belong together and a missing one is none
   * @param events whether samples are single requests, which are turned into requests per second
   */
  Segments(int count, boolean keyed, boolean events) {
    this.layout = new SegmentLayout(count);
    this.segments = new Samples[count];
    this.keyed = keyed;
    this.events = events;
    Arrays.setAll(segments, i -> new Samples(keyed || events));
  }

  static void requireWithinLimit(long samples) {
    if (samples > SAMPLES_MAX) {
      throw new IllegalArgumentException("more than the limit of 20,000,000 samples");
    }
  }

  void add(byte @Nullable [] key, long atMillis, double load) {
    Samples samples = segments[key == null ? 0 : layout.segmentOfKey(key)];
    held -= samples.count;
    samples.add(atMillis, load);
    held += samples.count;
    requireWithinLimit(held);
  }

  /**
   * @param every how long a step is to be; null for the interval of the samples
   * @param usual how long it is if there are not two
   */
  List<Load> loads(
      @Nullable Duration every, Duration usual, String name, Consumer<String> warnings) {
    long found = align(usual);
    long step = every == null ? found : every.toMillis();
    long start = filled().mapToLong(samples -> samples.times[0]).min().orElseThrow();
    long end = filled().mapToLong(samples -> samples.times[samples.count - 1]).max().orElseThrow();
    long first = Math.floorDiv(start, step);
    long steps = Math.floorDiv(end, step) - first + 1;
    if (steps > STEPS_MAX || steps * segments.length > ALL_STEPS_MAX) {
      throw new IllegalArgumentException(
          steps + " steps of " + step + " ms: give a longer one with --every");
    }
    long repeated = segments[0].intervals().filter(interval -> interval == 0).count();
    if (every == null && repeated > 0) {
      warnings.accept(
          repeated
              + " samples share a step with another and are averaged; --key adds up several series");
    }
    if (!events && steps > 2 * held) {
      warnings.accept("most steps of " + step + " ms have no sample; --every sets a longer step");
    }
    List<Load> loads = new ArrayList<>();
    for (int i = 0; i < segments.length; i++) {
      double[] values =
          events
              ? segments[i].rates(start, end + SECOND_MILLIS, step, (int) steps)
              : segments[i].averages(first, step, (int) steps, keyed);
      loads.add(new Load(keyed ? "segment " + i : name, first * step, step, values));
    }
    return loads;
  }

  /** Sorts the samples and removes jitter; returns their interval, the shortest if it varies. */
  private long align(Duration usual) {
    filled().forEach(Samples::sort);
    if (events) {
      return SECOND_MILLIS;
    }
    long[] times =
        filled()
            .flatMapToLong(samples ->
                Arrays.stream(
                    samples.times, 0, Math.min(samples.count, GRID_SAMPLES / segments.length)))
            .sorted()
            .distinct()
            .toArray();
    Optional<SamplingGrid> grid = SamplingGrid.of(times);
    if (grid.isPresent()) {
      filled().forEach(samples -> samples.retime(grid.get()::snap));
      return grid.get().stepMillis();
    }
    return filled()
        .flatMapToLong(Samples::intervals)
        .filter(interval -> interval > 0)
        .min()
        .orElse(usual.toMillis());
  }

  private Stream<Samples> filled() {
    return Arrays.stream(segments).filter(samples -> samples.count > 0);
  }

  /** Samples with their times, in the order of the file until they are sorted. */
  private static final class Samples {
    private final boolean together;
    private long[] times = new long[1024];
    private float[] values = new float[1024];
    private int count;
    private boolean sorted = true;

    /**
     * @param together whether samples of the same time are added up
     */
    Samples(boolean together) {
      this.together = together;
    }

    void add(long atMillis, double load) {
      boolean again = count > 0 && times[count - 1] == atMillis;
      if (again && together) {
        if (!Double.isNaN(load)) {
          values[count - 1] =
              (Float.isNaN(values[count - 1]) ? 0 : values[count - 1]) + (float) load;
        }
        return;
      }
      if (count == times.length) {
        times = Arrays.copyOf(times, Math.min(2 * count, SAMPLES_MAX + 1));
        values = Arrays.copyOf(values, times.length);
      }
      sorted &= count == 0 || times[count - 1] <= atMillis;
      times[count] = atMillis;
      values[count++] = (float) load;
    }

    /** By time; to be called when all are there. */
    void sort() {
      if (!sorted) {
        // Heapsort in place: at the size limit there is no room for a boxed index or a copy.
        for (int i = count / 2 - 1; i >= 0; i--) {
          sink(i, count);
        }
        for (int end = count - 1; end > 0; end--) {
          swap(0, end);
          sink(0, end);
        }
        retime(LongUnaryOperator.identity());
      }
    }

    private void sink(int from, int end) {
      for (int parent = from; 2 * parent + 1 < end; ) {
        int child = 2 * parent + 1;
        child += child + 1 < end && times[child + 1] > times[child] ? 1 : 0;
        if (times[parent] >= times[child]) {
          return;
        }
        swap(parent, child);
        parent = child;
      }
    }

    private void swap(int one, int other) {
      long time = times[one];
      times[one] = times[other];
      times[other] = time;
      float value = values[one];
      values[one] = values[other];
      values[other] = value;
    }

    /** Maps the sorted times, keeping their order, and joins samples that belong together. */
    void retime(LongUnaryOperator mapping) {
      int all = count;
      count = 0;
      sorted = true;
      for (int i = 0; i < all; i++) {
        add(mapping.applyAsLong(times[i]), values[i]);
      }
    }

    LongStream intervals() {
      return IntStream.range(1, count).mapToLong(i -> times[i] - times[i - 1]);
    }

    /** For each step the requests per second, over the part of it that was recorded. */
    double[] rates(long startMillis, long endMillis, long step, int steps) {
      double[] rates = new double[steps];
      for (int i = 0; i < count; i++) {
        long at = times[i] / step;
        long recorded = Math.min(endMillis, (at + 1) * step) - Math.max(startMillis, at * step);
        rates[(int) (at - startMillis / step)] += (double) values[i] * SECOND_MILLIS / recorded;
      }
      return rates;
    }

    /** For each step the mean of its samples; without any 0 if that means none, else a gap. */
    double[] averages(long firstStep, long step, int steps, boolean missingIsNone) {
      double[] sums = new double[steps];
      int[] counts = new int[steps];
      for (int i = 0; i < count; i++) {
        if (!Float.isNaN(values[i])) {
          int at = (int) (Math.floorDiv(times[i], step) - firstStep);
          sums[at] += values[i];
          counts[at]++;
        }
      }
      for (int i = 0; i < steps; i++) {
        sums[i] = counts[i] > 0 ? sums[i] / counts[i] : missingIsNone ? 0 : Double.NaN;
      }
      return sums;
    }
  }
}
