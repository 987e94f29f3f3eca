package io.starling.node.control.forecast;

import io.starling.forecast.calendar.EventEffects;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.model.ShortTermModel;
import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.node.events.RateSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts one segment at the horizons that moves are decided for. It combines a {@link
 * ShortTermModel}, the long-term forecast if that is trusted, and announced events.
 */
final class ShortTermForecaster {
  private static final long MINUTE_MILLIS = 60_000;
  static final double FACTOR_MIN = 1e-3;
  private static final double LONG_TERM_WEIGHT = 0.5;

  private final List<Duration> horizons;
  private final int[] minutes;
  private @Nullable ShortTermModel model;
  private long nextMinute;
  private double lastLoad;
  private double baseline = Double.POSITIVE_INFINITY;

  ShortTermForecaster(List<Duration> horizons) {
    this.horizons = horizons;
    this.minutes = horizons.stream().mapToInt(horizon -> (int) horizon.toMinutes()).toArray();
  }

  /** Adds the minutes that were completed since the last call, without the effect of events. */
  void learn(LoadHistory<SegmentQuantity> history, EventEffects events, RateSchedule rates) {
    long current = history.lastCell(Resolution.MINUTE);
    long oldest = current - Resolution.MINUTE.cells() + 1;
    if (nextMinute < oldest || nextMinute > current) {
      model = null;
      nextMinute = history.firstCell(Resolution.MINUTE);
    }
    boolean supported =
        minutes[0] > 0 && minutes[minutes.length - 1] <= ShortTermModel.HORIZON_MINUTES_MAX;
    for (; supported && nextMinute < current; nextMinute++) {
      double load = 0;
      for (SegmentQuantity quantity : SegmentForecaster.COMMANDS) {
        load += history.perSecond(Resolution.MINUTE, quantity, nextMinute);
      }
      baseline = Double.isNaN(load) ? baseline : load;
      load = rates.takeOut(load, nextMinute * MINUTE_MILLIS, MINUTE_MILLIS);
      if (!Double.isNaN(load)) {
        lastLoad =
            load / Math.max(FACTOR_MIN, events.factor(nextMinute * MINUTE_MILLIS, MINUTE_MILLIS));
        model = model == null ? new ShortTermModel(minutes) : model;
      }
      if (model != null) {
        model.add(lastLoad);
      }
    }
  }

  /** The load of the last added minute, events included; infinite if there is none. */
  double baseline() {
    return baseline;
  }

  /**
   * @param longTerm the trusted forecast at the last horizon, without the effect of events
   */
  List<Prediction> predict(@Nullable Prediction longTerm, EventEffects events, long nowMillis) {
    int lag = Math.clamp(Resolution.MINUTE.cellAt(nowMillis) - nextMinute, 0, Integer.MAX_VALUE);
    // The measured level lags behind a drop, which must not look like a coming rise.
    double factorNow =
        Math.max(FACTOR_MIN, events.highestFactor(nowMillis - MINUTE_MILLIS, nowMillis));
    List<Prediction> predictions = new ArrayList<>(horizons.size());
    long fromMillis = nowMillis;
    for (int i = 0; i < horizons.size(); i++) {
      Prediction usual = model == null ? Prediction.UNCHANGED : model.predict(i, lag);
      if (longTerm != null && i == horizons.size() - 1) {
        usual = usual.equals(Prediction.UNCHANGED) ? longTerm : blend(usual, longTerm);
      }
      long untilMillis = nowMillis + horizons.get(i).toMillis();
      double factor = events.highestFactor(fromMillis, untilMillis);
      predictions.add(
          new Prediction(
              usual.persistence() * factor / factorNow,
              usual.offset() * factor,
              usual.deviation() * factor));
      fromMillis = untilMillis;
    }
    return predictions;
  }

  private static Prediction blend(Prediction shortTerm, Prediction longTerm) {
    double weight = 1 - LONG_TERM_WEIGHT;
    return new Prediction(
        weight * shortTerm.persistence(),
        weight * shortTerm.offset() + LONG_TERM_WEIGHT * longTerm.offset(),
        shortTerm.deviation());
  }
}
