package io.starling.forecast;

import io.starling.forecast.calendar.EventEffects;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.model.Model;
import io.starling.forecast.series.LoadSeries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Foresees one series of load from its own past.
 *
 * <p>{@link #add} takes each new sample and costs next to nothing. {@link #refit} learns anew from
 * all that is kept and takes up to a millisecond: call it now and then (each time the series has
 * grown by a twentieth, say), and not on a thread that must not wait. {@link #forecast} may be
 * called after any sample; from the first one on it gives something sensible.
 *
 * <p>Deterministic: the same calls give the same forecasts. Belongs to one thread at a time, with
 * all that share its pool.
 */
public final class Forecaster {
  /** Times all that was seen or is expected: no interval reaches higher. */
  private static final double UPPER_MAX = 100;

  private final LoadSeries series;
  private ForecastSettings settings;
  private final Calibration calibration;
  private List<KnownEvent> events = List.of();

  private @Nullable Learned learned;
  private int fresh;

  /**
   * @param series what is known so far, perhaps nothing; from now on only this object adds to it
   * @param pool the errors of all series of this kind, shared by their forecasters
   */
  public Forecaster(LoadSeries series, ForecastSettings settings, ErrorPool pool) {
    this(series, settings, new Calibration(pool));
  }

  /** One that goes on comparing what others have foreseen of the same load. */
  Forecaster(LoadSeries series, ForecastSettings settings, Calibration calibration) {
    this.series = series;
    this.settings = settings;
    this.calibration = calibration;
  }

  /**
   * Takes the sample of the next step.
   *
   * @param load 0 or more, or {@link LoadSeries#GAP}
   */
  public void add(double load) {
    series.add(load);
    calibration.compare(series);
    fresh++;
  }

  /**
   * Says which events there were and will be, in place of those said before; for the next refit.
   */
  public void expect(List<KnownEvent> known) {
    events = List.copyOf(known);
  }

  /** Has one more model take part in the next refit; it counts as far as it is right. */
  void challenge(Model challenger) {
    settings = settings.withAlso(challenger);
  }

  /** How much a model counts, so many steps ahead. */
  double share(String model, int step) {
    return learned().share(model, step);
  }

  /** What is known. */
  public LoadSeries series() {
    return series;
  }

  /** Learns anew from all that is known. */
  public void refit() {
    learn();
  }

  /** What the events do that were said. */
  EventEffects effects() {
    return learned().effects();
  }

  private Learned learned() {
    return learned == null ? learn() : learned;
  }

  private Learned learn() {
    Learned known = Learned.from(series, settings, events);
    learned = known;
    fresh = 0;
    calibration.follow(series, () -> known.trial(series.endMillis()));
    return known;
  }

  /**
   * Foresees the next steps.
   *
   * @param steps how many, 1 to {@link ForecastSettings#stepsMax}
   * @param level the probability with which the load is to be within the interval, above 0, below 1
   */
  public Forecast forecast(int steps, double level) {
    if (steps < 1 || steps > settings.stepsMax() || !(level > 0 && level < 1)) {
      throw new IllegalArgumentException(
          "forecast horizon " + steps + " or confidence level " + level + " is out of range");
    }
    Learned known = learned();
    double[] ahead = fresh == 0 ? known.said() : known.ahead(series, fresh, steps);
    double[] mean = new double[steps];
    double[] lower = new double[steps];
    double[] upper = new double[steps];
    double above = calibration.pool().above((1 - level) / 2);
    double below = calibration.pool().below((1 - level) / 2);
    for (int i = 0; i < steps; i++) {
      double error = known.error(i + 1, fresh);
      mean[i] = known.load(ahead[i]);
      lower[i] = known.load(ahead[i] - below * error);
      upper[i] = credible(known.load(ahead[i] + above * error), mean[i]);
    }
    int outage = Math.min(steps, known.outageSteps(series));
    for (int i = 0; i < outage; i++) {
      mean[i] = series.get(series.size() - 1);
      lower[i] = 0;
    }
    return new Forecast(mean, lower, upper);
  }

  /** Errors are those of logarithms: a zero among a few samples makes them as large as it likes. */
  private double credible(double upper, double mean) {
    double highest = mean;
    for (int i = series.size() - 1; i >= 0 && upper > UPPER_MAX * highest; i--) {
      if (series.get(i) > highest) {
        highest = series.get(i);
      }
    }
    return Math.min(upper, UPPER_MAX * highest);
  }
}
