package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class OracleTest {
  private static final int HOUR = 3_600;

  /** As forecasts do, which tell of a jump in the middle of an hour when that hour is the next. */
  @Test
  void tellsTheMeanOfTheNextHourOfTheClock() {
    double[] even = new double[24];
    Arrays.fill(even, 1);
    Loads calm = new RecordedLoads(Collections.nCopies(4, new Curve(even, HOUR)));
    Loads jumps = new Surge(calm, 0, 1, 10 * HOUR + HOUR / 2, 24 * HOUR);
    SizedLoads sized = new SizedLoads(jumps, 0, 24 * HOUR, 3, 0.5);
    assertEquals(1, foreseenAt(8 * HOUR, sized), 0.01);
    assertEquals(2.5, foreseenAt(9 * HOUR, sized), 0.1);
    assertEquals(4, foreseenAt(10 * HOUR, sized), 0.01);
  }

  /** So many times what the segment has at midnight. */
  private static double foreseenAt(int second, SizedLoads loads) {
    Oracle oracle = Oracle.of(loads);
    oracle.begin(second, segment -> 0);
    return oracle.forecastCores(0, 0) / loads.at(0, 0);
  }
}
