package io.starling.node.dimensions;

import io.starling.node.dimensions.StepCounts.Pinned;
import io.starling.node.dimensions.StepCounts.SegmentCount;
import io.starling.node.keypattern.DimensionValue;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Each pinned value's share of each segment's commands, as it is without events. Samples taken
 * during an event are divided by its factor. Otherwise the event would raise the share that its own
 * factor is applied to.
 */
final class SegmentShares {
  /** Averages over about 15 minutes. */
  private static final float KEPT_PER_STEP = 1 - StepCounts.STEP_MILLIS / 900_000f;

  /** After this many steps with samples, a share has improved enough to forecast again at once. */
  private static final List<Long> REFIT_STEPS = List.of(1L, 4L, 16L);

  private final int segmentCount;
  private final SortedMap<DimensionValue, Sums> sums = new TreeMap<>();

  private static final class Sums {
    final float[] own;
    final float[] all;
    long steps;

    Sums(int segmentCount) {
      own = new float[segmentCount];
      all = new float[segmentCount];
    }

    void decay() {
      for (int segment = 0; segment < own.length; segment++) {
        own[segment] *= KEPT_PER_STEP;
        all[segment] *= KEPT_PER_STEP;
      }
    }

    float[] shares() {
      float[] shares = new float[own.length];
      for (int segment = 0; segment < own.length; segment++) {
        // The floor lets the share of an idle segment fade.
        shares[segment] = Math.min(1, own[segment] / Math.max(0.01f, all[segment]));
      }
      return shares;
    }
  }

  SegmentShares(int segmentCount) {
    this.segmentCount = segmentCount;
  }

  /** Adds a step; returns whether forecasts should not wait for their next refit. */
  boolean add(Collection<StepCounts> parts, EventSchedule schedule, long endMillis) {
    sums.keySet().retainAll(schedule.events().keySet());
    schedule
        .events()
        .keySet()
        .forEach(value -> sums.computeIfAbsent(value, _ -> new Sums(segmentCount)).decay());
    // The higher factor, since part of a step at a large factor would outweigh many normal steps.
    ToDoubleFunction<DimensionValue> factors =
        value ->
            Math.max(
                schedule.factorAt(value, endMillis - StepCounts.STEP_MILLIS),
                schedule.factorAt(value, endMillis - 1));
    Set<Sums> sampled = new LinkedHashSet<>();
    for (StepCounts part : parts) {
      Map<Integer, Double> baseline = baseline(part, factors);
      for (Pinned pinned : part.pinned()) {
        Sums sum = sums.get(pinned.key());
        if (sum != null) {
          double factor = factors.applyAsDouble(pinned.key());
          baseline.forEach((segment, samples) -> sum.all[segment] += samples.floatValue());
          for (SegmentCount count : pinned.segments()) {
            sum.own[count.segment()] += (float) (count.samples() / factor);
            sampled.add(sum);
          }
        }
      }
    }
    sampled.forEach(sum -> sum.steps++);
    return sampled.stream().anyMatch(sum -> REFIT_STEPS.contains(sum.steps));
  }

  /** The samples that each segment would have had without the running events. */
  private static Map<Integer, Double> baseline(
      StepCounts part, ToDoubleFunction<DimensionValue> factors) {
    Map<Integer, Double> excess = new TreeMap<>();
    Map<Integer, Double> baseline = new TreeMap<>();
    part.segments().forEach(count -> baseline.put(count.segment(), (double) count.samples()));
    for (String dimension : part.pinned().stream().map(Pinned::dimension).distinct().toList()) {
      excess.clear();
      for (Pinned pinned : part.pinned()) {
        if (pinned.dimension().equals(dimension)) {
          double added = 1 - 1 / factors.applyAsDouble(pinned.key());
          pinned
              .segments()
              .forEach(
                  count -> excess.merge(count.segment(), added * count.samples(), Double::sum));
        }
      }
      for (SegmentCount count : part.segments()) {
        double kept = 1 - excess.getOrDefault(count.segment(), 0.0) / count.samples();
        baseline.merge(count.segment(), kept, (a, b) -> a * b);
      }
    }
    return baseline;
  }

  /** A copy of the shares, indexed by segment. */
  SortedMap<DimensionValue, float[]> snapshot() {
    SortedMap<DimensionValue, float[]> shares = new TreeMap<>();
    sums.forEach((value, sum) -> shares.put(value, sum.shares()));
    return shares;
  }
}
