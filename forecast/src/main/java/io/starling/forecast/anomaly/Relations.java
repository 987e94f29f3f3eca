package io.starling.forecast.anomaly;

import io.starling.forecast.anomaly.VectorDetector.Sense;
import java.util.Arrays;

/**
 * How far metrics have left the way in which they go together: what remains of a sample without the
 * principal components of the earlier ones. So latency that is usual for the hour shows if it comes
 * without the load that explains it.
 *
 * <p>The components follow the correlations by orthogonal iteration, a step now and then. Samples
 * that are far off teach little: trouble does not become a relation by lasting.
 */
final class Relations {
  private static final int COMPONENTS = 3;

  /** Of fewer the components would explain whatever happens. */
  static final int METRICS_MIN = 2 * COMPONENTS;

  /** Times the usual remainder, from which on a sample counts less. */
  private static final double OUTLIER = 5;

  private static final int SAMPLES_TO_LEARN = 1_500;
  private static final int SAMPLES_TO_A_STEP = 30;

  /** Below it a remainder is what sums are off by, or metrics that all say the same leave. */
  private static final double REMAINDER_MIN = 0.1;

  private final Sense sense;
  private final double[] means;
  private final double[] units;
  private final double[][] covariances;
  private final double[][] components;
  private long samples;
  private double weight;
  private double usualRemainder;

  /**
   * @param metrics at least {@link #METRICS_MIN}
   */
  Relations(int metrics, Sense sense) {
    this.sense = sense;
    this.means = new double[metrics];
    this.units = new double[metrics];
    this.covariances = new double[metrics][metrics];
    this.components = new double[COMPONENTS][metrics];
  }

  /**
   * Adds a sample.
   *
   * @param values one that is not finite counts as its mean
   * @param leastUnits by how much each metric may move though it never has
   * @return the square of the remainder, as a multiple of what it usually is; 0 at first
   */
  double take(double[] values, double[] leastUnits) {
    double[] centred = new double[values.length];
    Arrays.setAll(centred, i -> Double.isFinite(values[i]) ? values[i] - means[i] : 0);
    Arrays.setAll(units, i -> Math.sqrt(covariances[i][i]) + leastUnits[i]);
    double remainder = remainder(centred);
    double times = samples < SAMPLES_TO_LEARN ? 0 : remainder / (usualRemainder + REMAINDER_MIN);
    learn(centred, remainder, times > OUTLIER ? OUTLIER / times : 1);
    if (++samples % SAMPLES_TO_A_STEP == 0) {
      iterate();
    }
    return times;
  }

  private double remainder(double[] centred) {
    double[] left = inUnits(centred);
    Arrays.setAll(left, i -> Math.clamp(left[i], -Deviation.MOST, Deviation.MOST));
    takeOut(COMPONENTS, left);
    if (sense == Sense.RISING) {
      // What falls leaves the others above what it would explain; they have not risen for that.
      double[] risen = inUnits(centred);
      Arrays.setAll(left, i -> Math.max(0, Math.min(left[i], risen[i])));
    }
    return dot(left, left);
  }

  private void learn(double[] centred, double remainder, double credit) {
    weight = Math.min(weight + credit, 1 / Deviation.SHARE_OF_SAMPLE);
    double share = credit / weight;
    usualRemainder += share * (remainder - usualRemainder);
    for (int i = 0; i < means.length; i++) {
      means[i] += share * centred[i];
      for (int j = 0; j < means.length; j++) {
        covariances[i][j] = (1 - share) * (covariances[i][j] + share * centred[i] * centred[j]);
      }
    }
  }

  /** Multiplies each component by the correlations, and makes them orthonormal again. */
  private void iterate() {
    for (int k = 0; k < COMPONENTS; k++) {
      double[] from = inUnits(dot(components[k], components[k]) > 0 ? components[k] : guess(k));
      double[] product = new double[means.length];
      Arrays.setAll(product, i -> dot(covariances[i], from));
      double[] next = inUnits(product);
      takeOut(k, next);
      double length = Math.sqrt(dot(next, next));
      Arrays.setAll(components[k], i -> length < 1e-6 ? 0 : next[i] / length);
    }
  }

  /** Any direction will do that has something of each metric. */
  private double[] guess(int component) {
    double[] guess = new double[means.length];
    Arrays.setAll(guess, i -> 1.0 / (1 + (i + component) % guess.length));
    return guess;
  }

  private void takeOut(int componentCount, double[] from) {
    for (int k = 0; k < componentCount; k++) {
      double[] component = components[k];
      double along = dot(from, component);
      Arrays.setAll(from, i -> from[i] - along * component[i]);
    }
  }

  private double[] inUnits(double[] amounts) {
    double[] scaled = new double[amounts.length];
    Arrays.setAll(scaled, i -> units[i] > 0 ? amounts[i] / units[i] : 0);
    return scaled;
  }

  private static double dot(double[] one, double[] other) {
    double sum = 0;
    for (int i = 0; i < one.length; i++) {
      sum += one[i] * other[i];
    }
    return sum;
  }
}
