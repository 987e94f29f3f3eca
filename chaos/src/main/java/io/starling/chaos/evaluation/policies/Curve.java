package io.starling.chaos.evaluation.policies;

import io.starling.node.cli.series.Load;

/** A recorded load as a line through the middles of its steps; gaps are bridged. */
public final class Curve {
  private final double[] samples;
  private final double stepSeconds;

  public Curve(double[] samples, double stepSeconds) {
    this.samples = samples;
    this.stepSeconds = stepSeconds;
  }

  public static Curve of(Load load) {
    double[] samples = load.samples().clone();
    double last = 0;
    for (int i = 0; i < samples.length; i++) {
      last = Double.isNaN(samples[i]) ? last : samples[i];
      samples[i] = last;
    }
    return new Curve(samples, load.stepMillis() / 1000.0);
  }

  public int seconds() {
    return (int) Math.min(Integer.MAX_VALUE, samples.length * stepSeconds);
  }

  public double mean() {
    double sum = 0;
    for (double sample : samples) {
      sum += sample;
    }
    return sum / samples.length;
  }

  public double at(double second) {
    double step = Math.clamp(second / stepSeconds - 0.5, 0, samples.length - 1);
    int left = (int) step;
    int right = Math.min(left + 1, samples.length - 1);
    return samples[left] + (step - left) * (samples[right] - samples[left]);
  }
}
