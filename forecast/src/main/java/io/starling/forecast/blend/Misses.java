package io.starling.forecast.blend;

import java.util.Arrays;

/**
 * How far off the blend is as a rule: more with each step ahead, and at some hours more than at
 * others. Both are learned from the rehearsal.
 */
final class Misses {
  /** How many average errors each hour begins with, so that few do not mean much. */
  private static final double PRIOR = 12;

  /** The error to expect before anything is known: half as much or half as much again. */
  private static final double BELIEF = 0.4;

  /** How many errors that belief is worth. */
  private static final double BELIEF_WEIGHT = 0.05;

  private final double[] byStep;

  /** Factors, by the distance from the end of the rehearsal. */
  private final double[] byHour;

  private Misses(double[] byStep, double[] byHour) {
    this.byStep = byStep;
    this.byHour = byHour;
  }

  /**
   * @param errors for each moment of the rehearsal, the absolute error of each step that has come
   * @param day the length of the shortest season, or 0
   */
  static Misses of(RollingBacktest rehearsal, double[][] errors, int steps, int day) {
    double[] byStep = byStep(errors, steps);
    double[] byHour = new double[Math.max(1, day)];
    double[] counts = new double[byHour.length];
    Arrays.fill(byHour, PRIOR);
    Arrays.fill(counts, PRIOR);
    for (int k = 0; k < errors.length && day > 0; k++) {
      for (int i = 0; i < errors[k].length; i++) {
        // One day on from a value that is `age` old comes the step `day - age` after the end.
        int hour = Math.floorMod(-rehearsal.age(k, i), day);
        byHour[hour] += errors[k][i] / byStep[i];
        counts[hour]++;
      }
    }
    for (int i = 0; i < byHour.length; i++) {
      byHour[i] /= counts[i];
    }
    return new Misses(byStep, byHour);
  }

  private static double[] byStep(double[][] errors, int steps) {
    double[] sums = new double[steps + 1];
    double[] counts = new double[steps + 1];
    for (int i = 0; i < steps; i++) {
      sums[i + 1] = sums[i];
      counts[i + 1] = counts[i];
      for (double[] row : errors) {
        if (i < row.length) {
          sums[i + 1] += row[i];
          counts[i + 1]++;
        }
      }
    }
    double[] byStep = new double[steps];
    for (int i = 0; i < steps; i++) {
      int from = i - i / 2;
      int to = Math.min(steps, i + i / 2 + 1);
      byStep[i] =
          (sums[to] - sums[from] + BELIEF * BELIEF_WEIGHT)
              / (counts[to] - counts[from] + BELIEF_WEIGHT);
    }
    return byStep;
  }

  /**
   * The mean absolute error to expect.
   *
   * @param step ahead, from 0
   * @param fresh how many values have come since the rehearsal
   */
  double expected(int step, int fresh) {
    return byStep[Math.min(step, byStep.length - 1)] * byHour[(fresh + step) % byHour.length];
  }
}
