package io.starling.forecast.anomaly;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class DeviationTest {
  private static final int HOUR = 3600;
  private static final int TWO_WEEKS = 14 * 24 * HOUR;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Deviation deviation = new Deviation();
  private long second;

  private void pass(int seconds, double level) {
    for (int i = 0; i < seconds; i++) {
      double _ = deviation.take(second++, level + random.nextGaussian());
    }
  }

  @Test
  void aBadHourIsForgottenAfterTwoWeeks() {
    pass(12 * HOUR, 10);
    pass(HOUR, 10_000);
    pass(TWO_WEEKS + 6 * HOUR, 10); // Not at the same time of day.
    double found = deviation.take(second, 30);
    assertTrue(found > 5, "20 above a level that moves by 1 is " + found + " units off");
  }
}
