package io.starling.node.actions.cluster;

import io.starling.forecast.Forecast;
import io.starling.forecast.ForecastSettings;
import io.starling.forecast.Forecaster;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.series.LoadSeries;
import io.starling.node.admin.HistoryReport;
import io.starling.node.events.RateSchedule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds up segment histories and forecasts the total. An event may cover only some slots, so there
 * is one sum and one forecast for each distinct list of events.
 */
final class HistorySums {
  private final HistoryWindow window;
  private final long endMillis;
  private final Map<List<KnownEvent>, Sum> sums = new LinkedHashMap<>();

  /** One node's sums. */
  public record Part(List<Group> groups) {}

  /**
   * The sum of the segments with these events. The rates end with the window; -1 is a gap.
   *
   * @param added the reads and writes of these events; null from an earlier release
   */
  public record Group(
      List<HistoryReport.Event> events,
      List<Double> rates,
      int incomplete,
      @Nullable List<RateSchedule.Period> added) {}

  private static final class Sum {
    final double[] rates;
    final MeanFactors factors = new MeanFactors();
    RateSchedule added = RateSchedule.NONE;
    int incomplete;

    Sum(int steps) {
      rates = new double[steps];
      Arrays.fill(rates, LoadSeries.GAP);
    }

    void add(int step, double rate) {
      rates[step] = Double.isNaN(rates[step]) ? rate : rates[step] + rate;
    }
  }

  HistorySums(HistoryWindow window, long endMillis) {
    this.window = window;
    this.endMillis = endMillis;
  }

  /** Adds one segment, keeping no reference to its history. */
  void add(LoadHistory<SegmentQuantity> history, List<KnownEvent> events) {
    add(history, events, RateSchedule.NONE);
  }

  /** The same, with the rates of the events. Only one node may add those of a segment. */
  void add(LoadHistory<SegmentQuantity> history, List<KnownEvent> events, RateSchedule added) {
    int steps = window.stepsKept();
    List<KnownEvent> relevant = within(events, steps);
    List<KnownEvent> exact =
        relevant.stream().filter(event -> !MeanFactors.isAveraged(event)).toList();
    Sum sum = sums.computeIfAbsent(exact, _ -> new Sum(steps));
    long firstCell = window.resolution.cellAt(startMillis(steps));
    boolean begun = false;
    boolean gap = false;
    double load = 0;
    for (int step = 0; step < steps; step++) {
      double rate = rate(history, firstCell + (long) step * window.cellsPerStep);
      if (Double.isNaN(rate)) {
        gap |= begun && step >= steps - window.stepsShown;
      } else {
        begun = true;
        load += rate;
        sum.add(step, rate);
      }
    }
    sum.factors.add(relevant, load);
    sum.added = sum.added.plus(added.within(startMillis(steps), startMillis(-window.stepsAhead)));
    sum.incomplete += gap && window.followsPrimary() ? 1 : 0;
  }

  /** Adds another node's sums for the same window and end. */
  void add(Part part) {
    for (Group group : part.groups()) {
      Sum sum =
          sums.computeIfAbsent(
              group.events().stream().map(HistoryReport.Event::known).toList(),
              _ -> new Sum(window.stepsKept()));
      int step = sum.rates.length - group.rates().size();
      for (double rate : group.rates()) {
        if (rate >= 0) {
          sum.add(step, rate);
        }
        step++;
      }
      sum.added =
          sum.added.plus(new RateSchedule(Objects.requireNonNullElse(group.added(), List.of())));
      sum.incomplete += group.incomplete();
    }
  }

  Part toPart() {
    return new Part(
        sums.entrySet().stream().map(sum -> group(sum.getValue(), sum.getKey())).toList());
  }

  private static Group group(Sum sum, List<KnownEvent> events) {
    return new Group(
        sum.factors.appendedTo(events).stream().map(HistoryReport.Event::of).toList(),
        Arrays.stream(sum.rates)
            .dropWhile(Double::isNaN)
            .mapToObj(rate -> Double.isNaN(rate) ? -1 : Rates.rounded(rate))
            .toList(),
        sum.incomplete,
        sum.added.periods());
  }

  private double rate(LoadHistory<SegmentQuantity> history, long firstCell) {
    Resolution resolution = window.resolution;
    double seconds = 0;
    double commands = 0;
    for (long cell = firstCell; cell < firstCell + window.cellsPerStep; cell++) {
      double observed = history.observedSeconds(resolution, cell);
      if (observed > 0) {
        seconds += observed;
        commands +=
            history.amount(resolution, SegmentQuantity.READS, cell)
                + history.amount(resolution, SegmentQuantity.WRITES, cell)
                + history.amount(resolution, SegmentQuantity.TURNED_AWAY, cell);
      }
    }
    // Two primaries that each recorded a part of a step must add up to one rate.
    double divisor = window.followsPrimary() ? seconds : window.stepSeconds();
    return seconds > 0 ? commands / divisor : LoadSeries.GAP;
  }

  /** Fits the models, which takes milliseconds for each sum. */
  LoadCurve forecast() {
    return sums.entrySet().stream()
        .map(sum -> curve(sum.getValue(), sum.getValue().factors.appendedTo(sum.getKey())))
        .reduce(LoadCurve.EMPTY, LoadCurve::plus);
  }

  private LoadCurve curve(Sum sum, List<KnownEvent> events) {
    double[] known = Arrays.stream(sum.rates).dropWhile(Double::isNaN).toArray();
    if (known.length == 0) {
      return LoadCurve.EMPTY;
    }
    LoadSeries series =
        new LoadSeries(startMillis(known.length), window.stepMillis(), known.length);
    for (int i = 0; i < known.length; i++) {
      series.add(sum.added.takeOut(known[i], startMillis(known.length - i), window.stepMillis()));
    }
    Forecaster forecaster =
        new Forecaster(series, ForecastSettings.upTo(window.stepsAhead), new ErrorPool());
    forecaster.expect(events);
    Forecast forecast =
        forecaster
            .forecast(window.stepsAhead, LoadCurve.LEVEL)
            .plus(step -> sum.added.meanCommands(startMillis(1 - step), window.stepMillis()));
    List<@Nullable Double> shown = new ArrayList<>();
    for (int step = sum.rates.length - window.stepsShown; step < sum.rates.length; step++) {
      shown.add(Double.isNaN(sum.rates[step]) ? null : Rates.rounded(sum.rates[step]));
    }
    return new LoadCurve(
        shown,
        ahead(forecast::mean),
        ahead(forecast::lower),
        ahead(forecast::upper),
        visible(events),
        sum.incomplete);
  }

  private List<Double> ahead(IntToDoubleFunction value) {
    return IntStream.rangeClosed(1, window.stepsAhead)
        .mapToDouble(value)
        .mapToObj(Rates::rounded)
        .toList();
  }

  private List<LoadCurve.Period> visible(List<KnownEvent> events) {
    return within(events, window.stepsShown).stream()
        .map(event -> new LoadCurve.Period(event.fromMillis(), event.toMillis()))
        .toList();
  }

  private List<KnownEvent> within(List<KnownEvent> events, int stepsBack) {
    long from = startMillis(stepsBack);
    long to = endMillis + window.stepsAhead * window.stepMillis();
    return events.stream()
        .filter(event -> event.toMillis() > from && event.fromMillis() < to)
        .toList();
  }

  private long startMillis(int stepsBack) {
    return endMillis - stepsBack * window.stepMillis();
  }
}
