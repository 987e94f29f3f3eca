package io.starling.node.control.forecast;

import io.starling.forecast.Calibration;
import io.starling.forecast.Expectation;
import io.starling.forecast.LoadForecaster;
import io.starling.forecast.calendar.EventEffects;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.forecast.foresight.Foresight;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.network.SharedNetwork;
import io.starling.node.events.RateSchedule;
import io.starling.node.load.Demand;
import io.starling.node.load.ExpectedDemand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts one segment, refitting from its history on every update. The first update backtests the
 * last day to decide whether the forecasts can be trusted.
 */
final class SegmentForecaster {
  static final List<SegmentQuantity> COMMANDS =
      List.of(SegmentQuantity.READS, SegmentQuantity.WRITES, SegmentQuantity.TURNED_AWAY);

  private static final double LEVEL = 0.95;

  /** The distance of the upper bound at that level from the mean. */
  private static final double UPPER_DEVIATIONS = 1.96;

  private static final double MARGIN_MAX = 1_000;

  private final ForecasterSettings settings;
  private final Foresight foresight;
  private final Calibration calibration;
  private final SharedNetwork network;
  private final ShortTermForecaster shortTerm;
  private @Nullable Prediction trusted;
  private boolean judged;
  private @Nullable Result result;
  private List<ExpectedDemand> expected;

  /**
   * What the last look has shown.
   *
   * @param ahead at each of the moments, or when events make it worse before that
   * @param announced what is expected at the nearest one if all stays as it is but for events;
   *     empty if these change nothing either
   * @param load as it is
   * @param effects what past events did
   * @param networkShares how much the node's network counts at each of the moments
   */
  private record Result(
      List<Expectation> ahead,
      OptionalDouble announced,
      UsualDemand usual,
      double load,
      SortedMap<String, SeenEffect> effects,
      List<Double> networkShares,
      EventEffects events,
      Prediction withoutEvents) {}

  /**
   * @param pool how wide intervals must be, learned by all segments together
   * @param network that learns from all of them
   */
  SegmentForecaster(ForecasterSettings settings, ErrorPool pool, SharedNetwork network) {
    this.settings = settings;
    this.network = network;
    this.shortTerm = new ShortTermForecaster(settings.decided());
    this.calibration = new Calibration(pool);
    this.foresight = new Foresight(List.of(settings.distance()));
    this.expected = settings.nothing();
  }

  /** What is expected at each of the moments. */
  List<ExpectedDemand> expected() {
    return expected;
  }

  /**
   * Looks at the history once more; nothing else is expected before {@link #conclude}.
   *
   * @param announced events, past ones and others
   * @param rates that those events add; the forecasts leave them out
   */
  void update(
      LoadHistory<SegmentQuantity> history,
      List<KnownEvent> announced,
      RateSchedule rates,
      long nowMillis) {
    long judgedFromMillis = judged ? nowMillis : nowMillis - settings.trialMillis();
    Course course = new Course(announced, rates, judgedFromMillis);
    history.replay(COMMANDS, course::observe);
    LoadForecaster forecaster = course.forecaster;
    if (forecaster == null) {
      return;
    }
    judged = true;
    forecaster.refit();
    foresight.update(nowMillis, course.load, forecaster::ahead);
    List<Expectation> ahead = new ArrayList<>();
    Duration from = Duration.ZERO;
    for (Duration distance : settings.distances()) {
      ahead.add(forecaster.worst(from, distance));
      from = distance;
    }
    double rise = forecaster.rise(settings.distance());
    OptionalDouble changed =
        rise == 1 ? OptionalDouble.empty() : OptionalDouble.of(rise * course.load);
    List<Double> shares =
        settings.distances().stream()
            .map(distance -> forecaster.share(SharedNetwork.NAME, distance))
            .toList();
    result =
        new Result(
            ahead,
            changed,
            UsualDemand.of(history),
            course.load,
            forecaster.seenEffects(),
            shares,
            forecaster.effects(),
            withoutEvents(forecaster, course.lastMillis));
  }

  private Prediction withoutEvents(LoadForecaster forecaster, long originMillis) {
    Expectation ahead = forecaster.ahead(settings.distance());
    double factor =
        Math.max(
            ShortTermForecaster.FACTOR_MIN,
            forecaster.effects().factorAt(originMillis + settings.distance().toMillis()));
    return new Prediction(
        0,
        ahead.mean() / factor,
        Math.max(0, ahead.upper() - ahead.mean()) / UPPER_DEVIATIONS / factor);
  }

  /** The forecast at the horizons that moves are decided for; empty before the first update. */
  List<Prediction> predict(
      LoadHistory<SegmentQuantity> history,
      List<KnownEvent> announced,
      RateSchedule rates,
      long nowMillis) {
    Result last = result;
    if (last == null) {
      return List.of();
    }
    EventEffects events = last.events().withEvents(announced);
    shortTerm.learn(history, events, rates);
    return shortTerm.predict(trusted, events, nowMillis);
  }

  /** The demand of one typical command per second. */
  Demand typicalCommand() {
    return result == null ? Demand.NONE : result.usual().ofOneCommand();
  }

  /** See {@link ShortTermForecaster#baseline}. */
  double baseline() {
    return shortTerm.baseline();
  }

  /** The load at the last look. */
  double load() {
    return result == null ? 0 : result.load();
  }

  /** How much the node's network counted at the last look, at each of the moments. */
  List<Double> networkShares() {
    return result == null ? List.of() : result.networkShares();
  }

  /** What past events did to it, by kind. */
  SortedMap<String, SeenEffect> seenEffects() {
    return result == null ? Collections.emptySortedMap() : result.effects();
  }

  /** To be judged together with the others of the node; {@link #conclude} comes after that. */
  Foresight foresight() {
    return foresight;
  }

  /**
   * From now on what was seen last is expected. Of the nearest moment forecasts tell as far as they
   * deserve belief, and events in any case; of the others, which are for planners, forecasts do.
   */
  void conclude() {
    Result last = result;
    if (last == null) {
      return;
    }
    List<ExpectedDemand> all = new ArrayList<>();
    for (Expectation ahead : last.ahead()) {
      boolean isBelieved = !all.isEmpty() || foresight.expected(0).isPresent();
      OptionalDouble load = isBelieved ? OptionalDouble.of(ahead.mean()) : last.announced();
      all.add(
          load.isEmpty()
              ? ExpectedDemand.STAYS
              : new ExpectedDemand(last.usual().times(load.getAsDouble()), margin(ahead)));
    }
    expected = all;
    trusted = foresight.expected(0).isPresent() ? last.withoutEvents() : null;
  }

  /** Next to nothing may be any number of times as much. */
  private static double margin(Expectation ahead) {
    return ahead.mean() > 0 ? Math.min(MARGIN_MAX, ahead.upper() / ahead.mean() - 1) : 0;
  }

  /** A history as it happened, with forecasts made on the way. */
  private final class Course {
    /** Seconds differ too much to judge anybody by them. */
    private static final double SMOOTHED_MILLIS_MAX = 60_000;

    /**
     * Of the distance; what is smoothed for longer is late by as much, and no forecast is right.
     */
    private static final double SMOOTHED_PART = 1 / 12.0;

    private static final List<Resolution> RESOLUTIONS = List.of(Resolution.MINUTE, Resolution.HOUR);

    private final double smoothedMillis =
        Math.min(SMOOTHED_MILLIS_MAX, SMOOTHED_PART * settings.distance().toMillis());
    private final List<KnownEvent> announced;
    private final RateSchedule rates;
    private @Nullable LoadForecaster forecaster;
    private long judgeAtMillis;
    private long firstMillis;
    private long lastMillis;
    private double load;

    Course(List<KnownEvent> announced, RateSchedule rates, long judgeAtMillis) {
      this.rates = rates;
      this.announced = announced;
      this.judgeAtMillis = judgeAtMillis;
    }

    /** A replay does not name its resolution. A step is as long as its start and the gap allow. */
    private long stepMillis(long atMillis) {
      long longest = 1_000;
      for (Resolution resolution : RESOLUTIONS) {
        long step = 1_000L * resolution.stepSeconds();
        longest = atMillis % step == 0 && atMillis - lastMillis >= step ? step : longest;
      }
      return longest;
    }

    void observe(long atMillis, double measured) {
      double perSecond = rates.takeOut(measured, atMillis, stepMillis(atMillis));
      LoadForecaster known = forecaster;
      if (known == null) {
        known = new LoadForecaster(atMillis, LEVEL, settings.distance(), calibration);
        known.expect(announced);
        known.challenge(network);
        forecaster = known;
        load = perSecond;
        firstMillis = atMillis;
      } else if (atMillis >= judgeAtMillis) {
        foresight.update(atMillis, load, known::ahead);
        judgeAtMillis = atMillis + settings.distance().toMillis();
      }
      known.observe(atMillis, perSecond);
      // A plain mean at first: the first step is incomplete, and must not linger.
      double window = Math.max(1, Math.min(smoothedMillis, (double) (atMillis - firstMillis)));
      load += Math.min(1, (atMillis - lastMillis) / window) * (perSecond - load);
      lastMillis = atMillis;
    }
  }
}
