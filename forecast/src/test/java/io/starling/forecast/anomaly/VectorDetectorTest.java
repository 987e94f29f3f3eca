package io.starling.forecast.anomaly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.anomaly.VectorDetector.Sense;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VectorDetectorTest {
  private static final int HOUR = 3600;

  private final SplittableRandom random = new SplittableRandom(1);
  private final VectorDetector detector =
      new VectorDetector(4, Sense.RISING, Duration.ofSeconds(10));
  private long second;

  /** Shows so many seconds around a level, with the first metric off it; the highest score. */
  private double highest(int seconds, double offset) {
    double highest = 0;
    for (int i = 0; i < seconds; i++) {
      highest = Math.max(highest, next(offset));
    }
    return highest;
  }

  private double next(double offset) {
    return detector.score(second++, around(10 + offset), around(10), around(10), around(10));
  }

  private double around(double level) {
    return level + random.nextGaussian();
  }

  @Test
  void staysLowInANoisyDayFromItsFirstMinuteOn() {
    double highest = highest(24 * HOUR, 0);
    assertTrue(highest < VectorDetector.ALARM, "score " + highest);
  }

  @Test
  void staysUpForAsLongAsAMetricIsOutOfLine() {
    highest(24 * HOUR, 0);
    highest(30, 15);
    for (int i = 0; i < HOUR; i++) {
      double score = next(15);
      assertTrue(score >= VectorDetector.ALARM, "score " + score + " after " + i + " s");
    }
    highest(120, 0);
    assertTrue(next(0) < VectorDetector.ALARM);
  }

  /** It stays within what is usual for the hour. */
  @Test
  void noticesAMetricThatBeginsToFlutter() {
    VectorDetector one = new VectorDetector(1, Sense.EITHER, Duration.ofSeconds(10));
    double score = 0;
    for (; second < 3 * HOUR; second++) {
      score = one.score(second, Math.sin(second / 20.0));
    }
    assertTrue(score < VectorDetector.ALARM, "score " + score);

    for (int i = 0; i < 30; i++) {
      score = one.score(second++, i % 2 - 0.5);
    }

    assertTrue(score >= VectorDetector.ALARM, "score " + score);
  }

  @Test
  void doesNotMindAMetricThatFallsIfOnlyRisingOnesAreTrouble() {
    highest(HOUR, 0);
    double highest = highest(HOUR, -15);
    assertTrue(highest < VectorDetector.ALARM, "score " + highest);
  }

  @Test
  void takesWhatWasNotMeasuredForUsual() {
    highest(HOUR, 0);
    assertTrue(highest(HOUR, Double.NaN) < VectorDetector.ALARM);
  }

  /** Trouble that lasts as long is as bad, however often somebody looks. */
  @Test
  void remembersForAsLongAsItIsToldHoweverFarSamplesAreApart() {
    for (int apart : new int[] {60, 300}) {
      VectorDetector slow = new VectorDetector(1, Sense.RISING, Duration.ofMinutes(50));
      long now = 0;
      for (; now < 7 * 24 * HOUR; now += apart) {
        slow.score(now, around(10));
      }
      double score = 0;
      for (long until = now + 600; now < until; now += apart) {
        score = slow.score(now, 1e9);
      }
      assertEquals(0.9, score, 0.025, "after ten minutes, with samples every " + apart + " s");
    }
  }

  @Test
  void refusesAnotherNumberOfMetrics() {
    assertEquals(
        "got 3 values, expected 4",
        assertThrows(IllegalArgumentException.class, () -> detector.score(0, 1, 2, 3))
            .getMessage());
  }
}
