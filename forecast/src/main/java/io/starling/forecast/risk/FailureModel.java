package io.starling.forecast.risk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * How likely a node is to fail within a day, given how bad its signs are; a value that grows wiser
 * by each day that has an outcome.
 *
 * <p>It is a logistic regression that knows how sure it is of its weights, and which of them it can
 * tell apart: it keeps their covariance, as a Kalman filter does. An outcome moves them by the
 * error of the prediction, the more the less sure they were. So a new model moves quickly, an old
 * one slowly, and what was never seen keeps its first belief. As the error is that of the
 * probability itself, predictions come to be as high as failures are frequent: they are calibrated.
 *
 * <p>A model that knows nothing ({@link #UNTAUGHT}) gives a node without any sign the rate at which
 * nodes of large clusters fail, about one in 250 a day.
 */
public final class FailureModel {
  /** The place behind the weights of all signs. */
  private static final int BIAS = Sign.ALL.size();

  private static final double LOG_ODDS_WITHOUT_SIGNS = -5.5;

  /** Of the weight of a sign about which nothing was learned: it may well be off by two. */
  private static final double VARIANCE_AT_FIRST = 4;

  /**
   * Of the odds without signs. They are known from thousands of nodes: a failure here and there
   * that nothing announced must not make all nodes look ill.
   */
  private static final double VARIANCE_WITHOUT_SIGNS = 0.1;

  /** The model of a node that has seen nothing yet. */
  public static final FailureModel UNTAUGHT = untaught();

  private final double[] weights;
  private final double[][] covariance;

  private FailureModel(double[] weights, double[][] covariance) {
    this.weights = weights;
    this.covariance = covariance;
  }

  private static FailureModel untaught() {
    double[] weights = new double[BIAS + 1];
    double[][] covariance = new double[BIAS + 1][BIAS + 1];
    for (int i = 0; i <= BIAS; i++) {
      weights[i] = i == BIAS ? LOG_ODDS_WITHOUT_SIGNS : Sign.ALL.get(i).weight();
      covariance[i][i] = i == BIAS ? VARIANCE_WITHOUT_SIGNS : VARIANCE_AT_FIRST;
    }
    return new FailureModel(weights, covariance);
  }

  /**
   * What {@link #toBytes} made, perhaps of a program that knew fewer signs: of the others it has
   * learned nothing.
   *
   * @throws IllegalArgumentException if it is no model
   */
  public static FailureModel of(byte[] bytes) {
    FailureModel model = untaught();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int signs = bytes.length < Integer.BYTES ? -1 : in.getInt();
    if (signs < 0 || signs > BIAS || in.remaining() != (signs + 1) * (signs + 2) * Double.BYTES) {
      throw new IllegalArgumentException("malformed failure model of " + bytes.length + " bytes");
    }
    for (int i = 0; i <= signs; i++) {
      model.weights[i == signs ? BIAS : i] = finite(in);
    }
    for (int i = 0; i <= signs; i++) {
      for (int j = 0; j <= signs; j++) {
        model.covariance[i == signs ? BIAS : i][j == signs ? BIAS : j] = finite(in);
      }
    }
    return model;
  }

  private static double finite(ByteBuffer in) {
    double value = in.getDouble();
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException("failure model value is not finite: " + value);
    }
    return value;
  }

  /** To be kept: the number of signs, all weights, then how sure they are. */
  public byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + (BIAS + 1) * (BIAS + 2) * Double.BYTES);
    out.putInt(BIAS);
    Arrays.stream(weights).forEach(out::putDouble);
    for (double[] row : covariance) {
      Arrays.stream(row).forEach(out::putDouble);
    }
    return out.array();
  }

  /** The probability that a node with these signs fails within a day. */
  public double risk(Severities signs) {
    double logOdds = weights[BIAS];
    for (int i = 0; i < BIAS; i++) {
      logOdds += weights[i] * signs.at(i);
    }
    return 1 / (1 + StrictMath.exp(-logOdds));
  }

  /** The model after a day that had these signs. */
  public FailureModel learned(Severities signs, boolean failed) {
    double risk = risk(signs);
    double told = risk * (1 - risk);
    double[] doubt = doubt(signs);
    double variance = doubt[BIAS];
    for (int i = 0; i < BIAS; i++) {
      variance += doubt[i] * signs.at(i);
    }
    double gain = 1 / (1 + told * variance);
    double error = (failed ? 1 : 0) - risk;
    double[] wiser = weights.clone();
    double[][] surer = new double[BIAS + 1][BIAS + 1];
    for (int i = 0; i <= BIAS; i++) {
      wiser[i] += gain * error * doubt[i];
      for (int j = 0; j <= BIAS; j++) {
        surer[i][j] = covariance[i][j] - told * gain * doubt[i] * doubt[j];
      }
    }
    return new FailureModel(wiser, surer);
  }

  /** How much each weight has to do with what is not known of these signs. */
  private double[] doubt(Severities signs) {
    double[] doubt = new double[BIAS + 1];
    for (int i = 0; i <= BIAS; i++) {
      doubt[i] = covariance[i][BIAS];
      for (int j = 0; j < BIAS; j++) {
        doubt[i] += covariance[i][j] * signs.at(j);
      }
    }
    return doubt;
  }
}
