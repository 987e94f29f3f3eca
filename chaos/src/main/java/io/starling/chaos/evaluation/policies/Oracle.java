package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.Workload;
import io.starling.forecast.foresight.Foresight;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * A demand of which the truth is known in advance, in the form that forecasts have: for each moment
 * the mean of its hour of the clock.
 */
record Oracle(SizedLoads loads, double[][] ahead) implements Workload {
  private static final int HOUR_SECONDS = 3_600;
  private static final int SAMPLE_SECONDS = 60;
  private static final List<Duration> DISTANCES = Foresight.AN_HOUR;

  static Oracle of(SizedLoads loads) {
    return new Oracle(loads, new double[loads.segments()][DISTANCES.size()]);
  }

  @Override
  public double cores(int segment, int second) {
    return loads.at(segment, second);
  }

  @Override
  public void begin(int second, IntUnaryOperator primary) {
    for (int segment = 0; second % HOUR_SECONDS == 0 && segment < ahead.length; segment++) {
      for (int i = 0; i < DISTANCES.size(); i++) {
        ahead[segment][i] = meanOfHour(segment, second + (int) DISTANCES.get(i).toSeconds());
      }
    }
  }

  private double meanOfHour(int segment, int from) {
    double sum = 0;
    for (int second = from; second < from + HOUR_SECONDS; second += SAMPLE_SECONDS) {
      sum += loads.at(segment, second);
    }
    return sum * SAMPLE_SECONDS / HOUR_SECONDS;
  }

  @Override
  public List<Duration> horizons() {
    return Foresight.AN_HOUR;
  }

  @Override
  public double forecastCores(int segment, int horizon) {
    return ahead[segment][horizon];
  }
}
