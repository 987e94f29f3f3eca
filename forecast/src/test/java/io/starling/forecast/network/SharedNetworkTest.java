package io.starling.forecast.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.model.Model.Fitted;
import io.starling.forecast.model.Model.Learner;
import io.starling.forecast.model.Past;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Loads by the hour that depart from their rhythm for some hours at a time. */
class SharedNetworkTest {
  private static final int HOURS = 900;
  private static final int KNOWN = 600;
  private static final int SERIES = 8;

  private final SharedNetwork network = new SharedNetwork();

  private static double[] load(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] load = new double[HOURS];
    double departure = 0;
    for (int hour = 0; hour < HOURS; hour++) {
      departure = 0.95 * departure + random.nextDouble(-0.3, 0.3);
      load[hour] = 5 + seed + 2 * Math.sin(2 * Math.PI * (hour + 3 * seed) / 24) + departure;
    }
    return load;
  }

  private static Past past(double[] load, int day) {
    return new Past(load, KNOWN, new int[] {day, 7 * day});
  }

  /** Gives it all series to learn from, and lets it learn to the end; how many steps that took. */
  private int learn() {
    for (int seed = 0; seed < SERIES; seed++) {
      Learner _ = network.learner(past(load(seed), 24));
    }
    int steps = 0;
    while (network.train()) {
      steps++;
    }
    return steps;
  }

  @Test
  void foreseesALoadThatItHasNeverSeenByWhatOthersTaughtIt() {
    assertNull(network.learner(past(load(99), 24)), "it knows nothing yet");
    while (learn() == 0 || network.learner(past(load(99), 24)) == null) {}
    double[] load = load(100);
    Learner learner = network.learner(past(load, 24));
    assertNotNull(learner);
    Fitted fitted = learner.learn(KNOWN);
    assertNotNull(fitted);
    double[] ahead = new double[3];
    double missed = 0;
    double missedByYesterday = 0;
    for (int end = KNOWN; end + ahead.length <= HOURS; end++) {
      fitted.forecast(load, end, 0, ahead);
      for (int i = 0; i < ahead.length; i++) {
        missed += Math.abs(ahead[i] - load[end + i]);
        missedByYesterday += Math.abs(load[end + i - 24] - load[end + i]);
      }
    }
    assertTrue(missed < 0.6 * missedByYesterday, missed + " and " + missedByYesterday);
  }

  @Test
  void goesThroughWhatItIsGivenAFewTimes() {
    int steps = learn();
    assertFalse(network.train());
    assertEquals(steps, learn());
  }

  @Test
  void hasNothingToSayOfLoadsThatAreNotByTheHour() {
    while (learn() == 0 || network.learner(past(load(1), 24)) == null) {}
    assertNull(network.learner(past(load(1), 12)));
  }
}
