package io.starling.node.control.forecast;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.node.events.RateSchedule;
import io.starling.node.load.ExpectedDemand;
import io.starling.node.load.RequestRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Adds the reads and writes of events to the forecasts of segments. The models learn from the load
 * without these rates, so a rate counts once although its event repeats.
 */
final class AnnouncedRates {
  /** The short-term model learns from the minutes of two days. */
  private static final Duration PAST = Duration.ofDays(2).plusHours(1);

  /** Covers the time until the next {@link #refresh}. */
  private static final Duration SLACK = Duration.ofMinutes(1);

  private final Announcements announced;
  private final ForecasterSettings settings;
  private final TreeMap<Integer, RateSchedule> bySegment = new TreeMap<>();
  private RateSchedule total = RateSchedule.NONE;
  private long refreshedMillis;

  AnnouncedRates(Announcements announced, ForecasterSettings settings) {
    this.announced = announced;
    this.settings = settings;
  }

  /** Reads the events again. Call it when they have changed, and every few seconds. */
  void refresh(long nowMillis) {
    refreshedMillis = nowMillis;
    total = near(announced.rates());
    bySegment.clear();
  }

  /** Whether an event adds load to any node within the horizon of the moves. */
  boolean isAnyNear() {
    long distance = settings.distance().toMillis();
    return distance > 0 && !total.highest(refreshedMillis, refreshedMillis + distance).isNone();
  }

  RateSchedule of(int segment) {
    return total.periods().isEmpty()
        ? RateSchedule.NONE
        : bySegment.computeIfAbsent(segment, number -> near(announced.rates(number)));
  }

  /** What predictions lack at each of their horizons; empty if the segment has no such event. */
  List<RequestRate> missingFrom(List<Prediction> predictions, int segment, long nowMillis) {
    RateSchedule rates = of(segment);
    if (rates.periods().isEmpty()) {
      return List.of();
    }
    List<RequestRate> missing = peaks(rates, settings.decided(), nowMillis);
    RequestRate measured = rates.measured(nowMillis);
    for (int i = 0; i < missing.size(); i++) {
      double persistence = predictions.isEmpty() ? 1 : predictions.get(i).persistence();
      missing.set(i, missing.get(i).beyond(measured.times(persistence)));
    }
    return missing;
  }

  /**
   * The expectations at the {@linkplain ForecasterSettings#distances distances}, with the rates.
   */
  List<ExpectedDemand> addTo(List<ExpectedDemand> expected, int segment, long nowMillis) {
    RateSchedule rates = of(segment);
    if (rates.periods().isEmpty()) {
      return expected;
    }
    List<RequestRate> peaks = peaks(rates, settings.distances(), nowMillis);
    List<ExpectedDemand> sums = new ArrayList<>();
    for (int i = 0; i < peaks.size(); i++) {
      ExpectedDemand usual = expected.get(i);
      RequestRate included = usual.demand() == null ? rates.measured(nowMillis) : RequestRate.NONE;
      sums.add(new ExpectedDemand(usual.demand(), usual.margin(), peaks.get(i).beyond(included)));
    }
    return sums;
  }

  /** The highest rate between each horizon and the one before it. */
  private static List<RequestRate> peaks(
      RateSchedule rates, List<Duration> horizons, long nowMillis) {
    List<RequestRate> peaks = new ArrayList<>();
    long fromMillis = nowMillis;
    for (Duration horizon : horizons) {
      long untilMillis = nowMillis + horizon.toMillis();
      peaks.add(rates.highest(fromMillis, untilMillis));
      fromMillis = untilMillis;
    }
    return peaks;
  }

  private RateSchedule near(RateSchedule rates) {
    return rates.within(
        refreshedMillis - PAST.toMillis(), refreshedMillis + settings.day().plus(SLACK).toMillis());
  }
}
