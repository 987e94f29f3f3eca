package io.starling.forecast.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SizeHistoryTest {
  private static final double GB = 1e9;
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;
  private static final long START = 1_700_000_123_456L;

  /** Samples a size, given as a share of a 1 GB limit by the second. */
  private static final class Series {
    final DoubleUnaryOperator share;
    SizeHistory history;
    int second;

    Series(DoubleUnaryOperator share) {
      this.share = share;
      this.history = new SizeHistory(START, GB * share.applyAsDouble(0));
    }

    SizeForecast at(int until) {
      while (second < until) {
        second = Math.min(until, second + 3);
        history.observe(START + 1000L * second, GB * share.applyAsDouble(second));
      }
      return history.forecast();
    }

    double fullIn(int at) {
      return at(at).secondsUntil(GB, 0);
    }

    /** The times, of 500 between two, at which the size is forecast to reach the limit. */
    List<Integer> alarms(int from, int to) {
      return IntStream.range(0, 500)
          .map(i -> from + (int) ((long) i * (to - from) / 500))
          .filter(at -> Double.isFinite(fullIn(at)))
          .boxed()
          .toList();
    }
  }

  private static double daily(double second) {
    return 0.15 * StrictMath.sin(2 * Math.PI * second / DAY);
  }

  @Test
  void seesFastGrowthWithinAMinuteOfStart() {
    assertEquals(260, new Series(t -> t / 300).fullIn(40), 2);
  }

  @Test
  void seesSlowNoisyGrowthDaysAhead() {
    Random random = new Random(1);
    Series series = new Series(t -> 0.5 + 0.1 * t / DAY + 0.001 * random.nextGaussian());
    for (int at = DAY; at < 3 * DAY; at += 1_000) {
      assertEquals(5 * DAY - at, series.fullIn(at), 4 * HOUR, "at " + at);
    }
  }

  @Test
  void doesNotExtrapolateAMinuteOverDays() {
    assertEquals(Double.POSITIVE_INFINITY, new Series(t -> t / DAY).fullIn(60));
  }

  @Test
  void forgetsAFinishedBulkLoad() {
    for (int idle : new int[] {0, DAY}) {
      for (int length : new int[] {20, 300, 2 * HOUR}) {
        Series series = new Series(t -> 0.8 * Math.clamp((t - idle) / length, 0, 1));
        int quiet = idle + length + 30 + length / 6;
        assertEquals(List.of(), series.alarms(quiet, quiet + 5 * length), idle + ", " + length);
        assertEquals(List.of(), series.alarms(quiet + 5 * length, 3 * DAY), idle + ", " + length);
      }
    }
  }

  @Test
  void followsWhatHappensAfterAFlush() {
    assertEquals(List.of(), new Series(t -> t < HOUR ? t / 4_000 : 0).alarms(HOUR + 60, 4 * HOUR));
    assertEquals(3_880, new Series(t -> t % HOUR / 4_000).fullIn(HOUR + 120), 200);
  }

  @Test
  void learnsASawtoothOfAnyPeriod() {
    for (int period : new int[] {20, 61, 300, 1_000, HOUR, 5 * HOUR, DAY}) {
      Series series = new Series(t -> 0.4 + 0.4 * (t % period) / period);
      assertEquals(List.of(), series.alarms(4 * period, 15 * period), "period " + period);
    }
  }

  @Test
  void learnsADailyCycleAndKeepsItOverABulkLoad() {
    Random random = new Random(2);
    Series series =
        new Series(t -> (t < 6 * DAY ? 0.3 : 0.7) + daily(t) + 0.001 * random.nextGaussian());
    assertEquals(List.of(), series.alarms(3 * DAY, 6 * DAY));
    assertEquals(List.of(), series.alarms(6 * DAY + 5 * HOUR, 10 * DAY));
  }

  @Test
  void seesATrendUnderADailyCycle() {
    // The peaks reach the limit on day 9.
    assertEquals(
        4.1 * DAY, new Series(t -> 0.4 + 0.05 * t / DAY + daily(t)).fullIn(5 * DAY), 0.5 * DAY);
  }

  @Test
  void seesNightlyImportsAddUp() {
    assertEquals(
        4.5 * DAY, new Series(t -> 0.1 * Math.floor(t / DAY)).fullIn(11 * DAY / 2), 0.5 * DAY);
  }

  @Test
  void seesSuddenGrowthAfterDaysOfACycle() {
    Series series = new Series(t -> 0.3 + daily(t) + Math.max(0, t - 5 * DAY) / 1_000);
    assertEquals(450, series.fullIn(5 * DAY + 250), 50);
  }

  @Test
  void theIntervalOfATotalReflectsPartsThatCancel() {
    Series one = new Series(t -> 0.3 + daily(t));
    Series other = new Series(t -> 0.3 - daily(t));
    assertTrue(one.at(4 * DAY).peak(DAY, 1.645) + other.at(4 * DAY).peak(DAY, 1.645) > 0.88 * GB);
    assertEquals(
        0.6 * GB,
        SizeHistory.forecastTotal(List.of(one.history, other.history)).peak(DAY, 1.645),
        0.001 * GB);
  }

  @Test
  void theIntervalCoversGrowthAtAVaryingRate() {
    int covered = 0;
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      double[] sizes = random.doubles(100, 0, 0.01).toArray();
      for (int i = 1; i < sizes.length; i++) {
        sizes[i] += sizes[i - 1];
      }
      Series series =
          new Series(t -> {
            int cell = (int) (t / 600);
            return sizes[cell] + (sizes[cell + 1] - sizes[cell]) * (t % 600) / 600;
          });
      SizeForecast forecast = series.at(12 * HOUR);
      double actual = GB * series.share.applyAsDouble(15 * HOUR);
      covered +=
          forecast.peak(3 * HOUR, -1.645) <= actual && actual <= forecast.peak(3 * HOUR, 1.645)
              ? 1
              : 0;
    }

    assertTrue(covered >= 170, covered + " of 200 within the 90% interval");
  }

  @Test
  void knowsADailyCycleAfterARestart() {
    Series series = new Series(t -> 0.7 + daily(t));
    LoadHistory<SegmentQuantity> stored = LoadHistory.ofSegment();
    for (int t = 60; t <= 4 * DAY; t += 60) {
      stored.add(
          new Sample<SegmentQuantity>()
              .of(60)
              .with(SegmentQuantity.SIZE_SECONDS, 60 * GB * series.share.applyAsDouble(t - 30)),
          START + 1000L * t);
    }
    series.second = 4 * DAY + 300;
    series.history =
        SizeHistory.restore(
            stored, START + 1000L * series.second, GB * series.share.applyAsDouble(series.second));
    assertEquals(0.85 * GB, series.history.forecast().peak(DAY, 0), 0.02 * GB);
    assertEquals(List.of(), series.alarms(series.second, 5 * DAY));
  }
}
