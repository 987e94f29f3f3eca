package io.starling.node.dimensions;

import io.starling.forecast.Expectation;
import io.starling.forecast.LoadForecaster;
import io.starling.forecast.anomaly.SeriesDetector;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Derives a value's trend, forecast and anomalies from its history alone, so that they need no
 * state of their own.
 *
 * @param endMillis the end of the last step
 */
record ValueAnalysis(
    LoadHistory<SegmentQuantity> history, List<KnownEvent> events, long endMillis) {
  static final double LEVEL = 0.9;

  private static final int CURRENT_SECONDS = 15;
  private static final int USUAL_MINUTES = 15;
  private static final double TREND_FACTOR = 1.25;
  private static final int FORECAST_SECONDS_MIN = 30;
  private static final int BASELINE_MINUTES = 60;
  private static final double ANOMALY_FACTOR = 1.5;
  private static final int ANOMALIES_MAX = 5;
  private static final int DAY_MINUTES = 1_440;

  Rate current() {
    long end = Resolution.SECOND.cellAt(endMillis);
    return Rate.over(history, Resolution.SECOND, LongStream.range(end - CURRENT_SECONDS, end));
  }

  Rate usual() {
    long end = Resolution.MINUTE.cellAt(endMillis - 1000L * CURRENT_SECONDS);
    return Rate.over(history, Resolution.MINUTE, LongStream.range(end - USUAL_MINUTES, end));
  }

  String trend() {
    Rate usual = usual();
    Rate current = current();
    if (!usual.isKnown()) {
      return "new";
    }
    if (!current.differsFrom(usual, TREND_FACTOR)) {
      return "steady";
    }
    return current.total() > usual.total() ? "rising" : "falling";
  }

  Optional<Expectation> forecast(Duration ahead) {
    return fit(ahead)
        .map(fit ->
            fit.forecaster().ahead(ahead.plusMillis(Math.max(0, endMillis - fit.lastMillis()))));
  }

  /** What past events without a declared factor did to this value, by kind. */
  SortedMap<String, SeenEffect> seenEffects() {
    return fit(Duration.ofHours(1))
        .map(fit -> fit.forecaster().seenEffects())
        .orElse(Collections.emptySortedMap());
  }

  private record Fit(LoadForecaster forecaster, long lastMillis) {}

  private Optional<Fit> fit(Duration ahead) {
    TreeMap<Long, Double> rates = new TreeMap<>();
    if (!history.isEmpty()) {
      history.replay(ValueHistory.COMMANDS, rates::put);
    }
    if (rates.isEmpty() || rates.lastKey() - rates.firstKey() < 1000L * FORECAST_SECONDS_MIN) {
      return Optional.empty();
    }
    LoadForecaster forecaster = new LoadForecaster(rates.firstKey(), LEVEL, ahead);
    forecaster.expect(events);
    rates.forEach(forecaster::observe);
    forecaster.refit();
    return Optional.of(new Fit(forecaster, rates.lastKey()));
  }

  /**
   * The detector flags the rarest minutes of any series, even of pure noise. So an alarm counts
   * only if the rate has also changed materially. Minutes of announced events are skipped.
   */
  List<DimensionsReport.Anomaly> anomalies() {
    List<DimensionsReport.Anomaly> found = new ArrayList<>();
    SeriesDetector detector = new SeriesDetector();
    long end = Resolution.MINUTE.cellAt(endMillis);
    long reportFrom = end - DAY_MINUTES;
    for (long minute = end - Resolution.MINUTE.cells(); minute < end; minute++) {
      long atMillis = Resolution.MINUTE.startMillis(minute);
      double score =
          detector.score(atMillis / 1000, isOrdinary(minute) ? perSecond(minute) : Double.NaN);
      if (score >= SeriesDetector.ALARM && minute >= reportFrom) {
        Rate rate = Rate.over(history, Resolution.MINUTE, LongStream.of(minute));
        Rate before =
            Rate.over(
                history,
                Resolution.MINUTE,
                LongStream.range(minute - BASELINE_MINUTES, minute).filter(this::isOrdinary));
        if (rate.differsFrom(before, ANOMALY_FACTOR)) {
          found.addFirst(
              new DimensionsReport.Anomaly(atMillis, rate.total(), before.total(), score));
          reportFrom = minute + BASELINE_MINUTES;
        }
      }
    }
    return found.stream().limit(ANOMALIES_MAX).toList();
  }

  private double perSecond(long minute) {
    return history.perSecond(Resolution.MINUTE, SegmentQuantity.READS, minute)
        + history.perSecond(Resolution.MINUTE, SegmentQuantity.WRITES, minute);
  }

  private boolean isOrdinary(long minute) {
    for (KnownEvent event : events) {
      if (Resolution.MINUTE.cellAt(event.fromMillis()) <= minute
          && minute <= Resolution.MINUTE.cellAt(event.toMillis())) {
        return false;
      }
    }
    return true;
  }
}
