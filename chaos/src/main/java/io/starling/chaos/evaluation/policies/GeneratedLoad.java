package io.starling.chaos.evaluation.policies;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Loads that need no record: two weeks to learn from, and a day. */
enum GeneratedLoad {
  /**
   * Two thirds less by night, a quarter less at the end of the week, in three parts of the world.
   * With seven seeds in a row the last day is each day of the week once.
   */
  RHYTHM {
    @Override
    Loads of(int segments, long seed) {
      double[] hours = new double[DAYS * 24];
      int firstDay = Math.floorMod(seed, 7);
      for (int hour = 0; hour < hours.length; hour++) {
        double high = (1 - StrictMath.cos(2 * Math.PI * (hour % 24) / 24)) / 2;
        hours[hour] = (1 + 2 * high * high) * ((firstDay + hour / 24) % 7 < 5 ? 1 : 0.75);
      }
      return spread(hours, segments, 3, new LoadNoise(0.1, 1800, seed));
    }
  },
  /**
   * The same, and every second hour work begins that a tenth of all segments has every day. The
   * seed draws the minute: what begins on the hour is easier to foresee than anything else.
   */
  JOBS {
    @Override
    Loads of(int segments, long seed) {
      Loads loads = RHYTHM.of(segments, seed);
      int count = segments / JOBS_A_DAY;
      int minute = new SplittableRandom(seed).split().nextInt(60);
      for (int job = 0; job < JOBS_A_DAY; job++) {
        int begin = 2 * (job + 1) * HOUR_SECONDS + 60 * minute;
        loads = new Surge(loads, job * count, count, begin, 24 * HOUR_SECONDS);
      }
      return loads;
    }
  },
  /** Nothing but chance. */
  NOISE {
    @Override
    Loads of(int segments, long seed) {
      return spread(even(), segments, 1, new LoadNoise(0.6, 120, seed));
    }
  },
  /** Even, until a tenth of all segments is asked for much more; nothing has announced it. */
  SPIKE {
    @Override
    Loads of(int segments, long seed) {
      Loads even = spread(even(), segments, 1, new LoadNoise(0.1, 1800, seed));
      int begin = (DAYS - 1) * 24 * HOUR_SECONDS + 10 * HOUR_SECONDS + 1234;
      return new Surge(even, segments / 3, segments / 10, begin, Integer.MAX_VALUE);
    }
  };

  private static final int DAYS = 15;
  private static final int HOUR_SECONDS = 3600;
  private static final int JOBS_A_DAY = 10;

  abstract Loads of(int segments, long seed);

  /** Whether there is anything to foresee. */
  boolean isRhythmic() {
    return this == RHYTHM || this == JOBS;
  }

  private static double[] even() {
    double[] hours = new double[DAYS * 24];
    Arrays.fill(hours, 1);
    return hours;
  }

  private static Loads spread(double[] hours, int segments, int zones, LoadNoise gusts) {
    return new SpreadLoads(List.of(new Curve(hours, HOUR_SECONDS)), segments, zones, gusts);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
