package io.starling.chaos.evaluation.anomalies;

import io.starling.forecast.anomaly.RecentMean;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * What is left of a row when the principal components of earlier rows are taken out of it: the
 * usual baseline for several metrics. It is fitted once and learns nothing after. The constants of
 * the plain one did best on the tuning halves of all sets together; the scaled one does better on
 * some of them, and worse on others.
 */
final class PcaResidual {
  /** In units of its deviation a metric that hardly ever moves would drown all others. */
  private static final double LEAST_UNIT = 0.01;

  private static final double UNITS_MAX = 20;

  private final Kind kind;
  private final double[] means;
  private final double[] units;
  private final double[][] components;
  private final RecentMean left;

  /** What metrics are measured in. */
  enum Kind {
    /** What they come in. */
    PLAIN(2),
    /** Their own standard deviation. */
    SCALED(3);

    /** That are taken out. */
    private final int components;

    Kind(int components) {
      this.components = components;
    }
  }

  /**
   * @param memory over which the score is a mean
   */
  PcaResidual(Kind kind, double[][] rows, Duration memory) {
    this.kind = kind;
    this.left = new RecentMean(memory);
    this.means = new double[rows[0].length];
    this.units = new double[means.length];
    Arrays.setAll(means, i -> mean(rows, row -> row[i]));
    Arrays.setAll(units, i -> unit(rows, i));
    this.components = principal(covariances(rows));
  }

  private double unit(double[][] rows, int metric) {
    double square = mean(rows, row -> Math.pow(row[metric] - means[metric], 2));
    return kind == Kind.PLAIN ? 1 : Math.max(LEAST_UNIT, Math.sqrt(square));
  }

  private static double mean(double[][] rows, ToDoubleFunction<double[]> value) {
    return Arrays.stream(rows).mapToDouble(value).average().orElse(0);
  }

  private double[][] covariances(double[][] rows) {
    double[][] covariances = new double[means.length][means.length];
    for (double[] row : rows) {
      double[] centred = centred(row);
      for (int i = 0; i < centred.length; i++) {
        for (int j = 0; j < centred.length; j++) {
          covariances[i][j] += centred[i] * centred[j] / rows.length;
        }
      }
    }
    return covariances;
  }

  private double[][] principal(double[][] covariances) {
    SymmetricEigen eigen = SymmetricEigen.of(covariances);
    return IntStream.range(0, covariances.length)
        .boxed()
        .sorted(Comparator.comparingDouble(i -> -eigen.values()[i]))
        .limit(kind.components)
        .map(eigen::vector)
        .toArray(double[][]::new);
  }

  private double[] centred(double[] row) {
    double[] centred = new double[row.length];
    double most = kind == Kind.PLAIN ? Double.POSITIVE_INFINITY : UNITS_MAX;
    Arrays.setAll(centred, i -> Math.clamp((row[i] - means[i]) / units[i], -most, most));
    return centred;
  }

  /** The square of the length of what is left, over the last rows; to be asked in their order. */
  double score(long epochSecond, double[] row) {
    double[] centred = centred(row);
    double square = dot(centred, centred);
    for (double[] component : components) {
      double along = dot(centred, component);
      square -= along * along;
    }
    return left.take(epochSecond, square);
  }

  private static double dot(double[] a, double[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += a[i] * b[i];
    }
    return sum;
  }
}
