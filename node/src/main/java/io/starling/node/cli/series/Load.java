package io.starling.node.cli.series;

import io.starling.forecast.series.LoadSeries;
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
