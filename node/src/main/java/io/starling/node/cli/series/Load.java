package io.starling.node.cli.series;

import io.starling.forecast.series.LoadSeries;
import io.starling.node.events.RateSchedule;
import java.util.Arrays;

/**
 * A recorded load.
 *
 * @param startMillis when the first step begins, in milliseconds since 1970 UTC
 * @param stepMillis how long a step is
 * @param samples one for each step; {@link LoadSeries#GAP} where none was taken
 */
@SuppressWarnings("ArrayRecordComponent") // read, never compared
public record Load(String name, long startMillis, long stepMillis, double[] samples) {
  /** The first {@code end} samples as something to learn from, with room for the others. */
  LoadSeries until(int end) {
    LoadSeries series = new LoadSeries(startMillis, stepMillis, Math.max(1, samples.length));
    for (int i = 0; i < end; i++) {
      series.add(samples[i]);
    }
    return series;
  }

  /** When the step of a sample begins, counted from 0. */
  long stepStartMillis(int sample) {
    return startMillis + sample * stepMillis;
  }

  /** Without the commands that events have added. */
  Load without(RateSchedule rates) {
    if (rates.periods().isEmpty()) {
      return this;
    }
    double[] usual = new double[samples.length];
    Arrays.setAll(usual, i -> rates.takeOut(samples[i], stepStartMillis(i), stepMillis));
    return new Load(name, startMillis, stepMillis, usual);
  }

  /** Without what is older than so many samples. */
  public Load latest(int count) {
    int from = Math.max(0, samples.length - count);
    return new Load(
        name,
        startMillis + from * stepMillis,
        stepMillis,
        Arrays.copyOfRange(samples, from, samples.length));
  }
}
