package io.starling.node.metrics;

import io.starling.node.metrics.SegmentMetrics.Counters;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Chooses the segments whose latency and errors are exported. Segments with recent errors get up to
 * half of the places, and the most requested get the rest. Thread-safe.
 */
public final class SegmentRanking {
  private static final double HALF_LIFE_NANOS = 120e9;

  /** A single error falls below this after about seven minutes. */
  private static final double RECENT_ERRORS_MIN = 0.1;

  /** Keeps the choice stable under even load, because rate() needs consecutive samples. */
  private static final double HYSTERESIS = 2;

  private final SegmentMetrics metrics;
  private final int limit;
  private final TreeMap<Integer, Score> scores = new TreeMap<>();
  private long rankedNanos;

  public SegmentRanking(SegmentMetrics metrics, int limit) {
    this.metrics = metrics;
    this.limit = limit;
  }

  /** Updates the ranking and returns at most {@code limit} segments. */
  public synchronized List<Counters> select(long nowNanos) {
    double decay = StrictMath.pow(0.5, Math.max(0, nowNanos - rankedNanos) / HALF_LIFE_NANOS);
    rankedNanos = nowNanos;
    for (Counters counters : metrics.all()) {
      scores.computeIfAbsent(counters.segment(), _ -> new Score(counters)).update(decay);
    }
    Stream<Score> failing =
        ranked(score -> score.recentErrors)
            .filter(score -> score.recentErrors >= RECENT_ERRORS_MIN)
            .limit(Math.ceilDiv(limit, 2));
    List<Score> selected =
        Stream.concat(failing, ranked(score -> score.recentRequests))
            .distinct()
            .limit(limit)
            .toList();
    scores.values().forEach(score -> score.weight = 1);
    selected.forEach(score -> score.weight = HYSTERESIS);
    return selected.stream().map(score -> score.counters).toList();
  }

  private Stream<Score> ranked(ToDoubleFunction<Score> by) {
    return scores.values().stream()
        .sorted(Comparator.comparingDouble(score -> -score.weight * by.applyAsDouble(score)));
  }

  private static final class Score {
    private final Counters counters;
    private long requests;
    private long errors;
    private double recentRequests;
    private double recentErrors;
    private double weight = 1;

    Score(Counters counters) {
      this.counters = counters;
    }

    void update(double decay) {
      long newRequests = counters.requests() - requests;
      long newErrors = counters.errors().count() - errors;
      requests += newRequests;
      errors += newErrors;
      recentRequests = decay * recentRequests + newRequests;
      recentErrors = decay * recentErrors + newErrors;
    }
  }
}
