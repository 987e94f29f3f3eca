package io.starling.node.cli.series;

import io.starling.forecast.ForecastSettings;
import io.starling.forecast.Forecaster;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.series.LoadSeries;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * What forecasts cost in processor time, once the virtual machine is warm.
 *
 * @param forecastMillis to learn a whole series and foresee what follows, on average
 * @param sampleMicros to take one new sample
 */
record Cost(double forecastMillis, double sampleMicros) {
  private static final int WARM_UP = 20;
  private static final int MEASURED = 5;
  private static final int ROUNDS = 2_000;

  /** Foresees all loads again and again. */
  static Cost of(List<Load> loads, ForecastSettings settings, double level) {
    long nanos = 0;
    int count = 0;
    double unused = 0;
    Forecaster latest = null;
    for (int round = 0; round < WARM_UP + MEASURED; round++) {
      for (Load load : loads) {
        LoadSeries series = load.until(load.samples().length);
        long before = processorNanos();
        latest = new Forecaster(series, settings, new ErrorPool());
        latest.refit();
        unused += latest.forecast(settings.stepsMax(), level).mean(1);
        if (round >= WARM_UP) {
          nanos += processorNanos() - before;
          count++;
        }
      }
    }
    if (latest == null || Double.isNaN(unused)) {
      throw new IllegalStateException("no forecast was produced");
    }
    return new Cost(nanos / 1e6 / count, sampleMicros(latest, settings.stepsMax()));
  }

  /** Each right after a refit, when it is compared with what was foreseen. */
  private static double sampleMicros(Forecaster forecaster, int steps) {
    double load = forecaster.forecast(1, 0.5).mean(1);
    long nanos = 0;
    for (int round = 0; round < ROUNDS; round++) {
      forecaster.refit();
      long before = processorNanos();
      for (int i = 0; i < steps; i++) {
        forecaster.add(load);
      }
      nanos += processorNanos() - before;
    }
    return nanos / 1e3 / ROUNDS / steps;
  }

  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
