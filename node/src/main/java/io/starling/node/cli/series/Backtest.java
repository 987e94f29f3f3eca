package io.starling.node.cli.series;

import io.starling.forecast.Forecast;
import io.starling.forecast.ForecastSettings;
import io.starling.forecast.Forecaster;
import io.starling.forecast.Models;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What forecasts would have been worth: at many moments of the second half of each load, every
 * model learns from what was known then and foresees what came after it.
 *
 * @param horizons how many steps ahead is scored
 * @param moments at how many moments at most
 */
record Backtest(List<Integer> horizons, int moments, ForecastSettings settings) {
  static final String BLEND = "blend";
  static final double LEVEL = 0.95;

  /**
   * How good a model was.
   *
   * @param errors for each horizon the sum of absolute errors in percent of the sum of the load, as
   *     mean over all loads
   * @param covered the share of loads that were within the interval of 95 %, in percent
   */
  record Score(String model, List<Double> errors, double covered) {}

  /** The blend first, then every model alone. */
  List<Score> of(List<Load> loads) {
    List<Score> scores = new ArrayList<>();
    scores.add(score(BLEND, settings, loads));
    for (Model model : Models.all()) {
      scores.add(score(model.name(), settings.with(model), loads));
    }
    return scores;
  }

  private Score score(String name, ForecastSettings chosen, List<Load> loads) {
    double[] errors = new double[horizons.size()];
    Tally tally = new Tally(horizons);
    ErrorPool pool = new ErrorPool();
    for (Load load : loads) {
      tally.begin();
      Forecaster forecaster = new Forecaster(load.until(0), chosen, pool);
      for (int moment : moments(load)) {
        while (forecaster.series().size() < moment) {
          forecaster.add(load.samples()[forecaster.series().size()]);
        }
        forecaster.refit();
        tally.add(forecaster.forecast(chosen.stepsMax(), LEVEL), load.samples(), moment);
      }
      for (int i = 0; i < errors.length; i++) {
        errors[i] += tally.percent(i) / loads.size();
      }
    }
    List<Double> means = new ArrayList<>();
    for (double error : errors) {
      means.add(error);
    }
    return new Score(name, means, tally.covered());
  }

  /** Evenly over the second half, so that all that is scored has come. */
  private int[] moments(Load load) {
    int first = (load.samples().length + 1) / 2;
    int last = load.samples().length - settings.stepsMax();
    int count = Math.clamp(last - first + 1, 0, moments);
    int[] chosen = new int[count];
    for (int i = 0; i < count; i++) {
      chosen[i] = first + (int) ((long) i * (last - first) / Math.max(1, count - 1));
    }
    return chosen;
  }

  /** Sums of what was missed. */
  private static final class Tally {
    private final List<Integer> horizons;
    private final double[] missed;
    private final double[] total;
    private int due;
    private int inside;

    Tally(List<Integer> horizons) {
      this.horizons = horizons;
      this.missed = new double[horizons.size()];
      this.total = new double[horizons.size()];
    }

    void begin() {
      Arrays.fill(missed, 0);
      Arrays.fill(total, 0);
    }

    void add(Forecast forecast, double[] samples, int moment) {
      for (int i = 0; i < missed.length; i++) {
        int horizon = horizons.get(i);
        double actual = samples[moment + horizon - 1];
        if (!Double.isNaN(actual)) {
          missed[i] += Math.abs(actual - forecast.mean(horizon));
          total[i] += actual;
          due++;
          inside += actual >= forecast.lower(horizon) && actual <= forecast.upper(horizon) ? 1 : 0;
        }
      }
    }

    double percent(int i) {
      return total[i] == 0 ? 0 : 100 * missed[i] / total[i];
    }

    double covered() {
      return due == 0 ? 0 : 100.0 * inside / due;
    }
  }
}
