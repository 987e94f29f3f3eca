package io.starling.forecast.anomaly;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.anomaly.VectorDetector.Sense;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Twelve metrics that follow three loads, four to each, as a detector of several sees them. */
class RelationsTest {
  private static final int METRICS = 12;
  private static final int HOUR = 3_600;

  private final SplittableRandom random = new SplittableRandom(1);
  private final VectorDetector detector =
      new VectorDetector(METRICS, Sense.RISING, Duration.ofSeconds(10));
  private long second;

  /** The highest score in so many seconds, with the first metric off what its load explains. */
  private double highest(int seconds, double offset) {
    double highest = 0;
    for (int i = 0; i < seconds; i++) {
      double[] loads = {random.nextGaussian(), random.nextGaussian(), random.nextGaussian()};
      double[] values = new double[METRICS];
      Arrays.setAll(values, metric -> 10 + loads[metric % 3] + 0.1 * random.nextGaussian());
      values[0] += offset;
      highest = Math.max(highest, detector.score(second++, values));
    }
    return highest;
  }

  @Test
  void staysLowWhileMetricsSwingTogether() {
    double highest = highest(12 * HOUR, 0);
    assertTrue(highest < VectorDetector.ALARM, "score " + highest);
  }

  @Test
  void findsAMetricThatRisesWithoutItsLoadThoughItIsOftenAsHigh() {
    highest(12 * HOUR, 0);
    double highest = highest(60, 2.5);
    assertTrue(highest >= VectorDetector.ALARM, "score " + highest);
  }

  @Test
  void doesNotMindOneThatFallsAsFar() {
    highest(12 * HOUR, 0);
    double highest = highest(60, -2.5);
    assertTrue(highest < VectorDetector.ALARM, "score " + highest);
  }

  @Test
  void bearsAMetricThatIsNeverMeasured() {
    double highest = highest(HOUR, Double.NaN);
    assertTrue(highest < VectorDetector.ALARM, "score " + highest);
  }
}
