package io.starling.node.cli.series;

import io.starling.forecast.Forecast;
import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Scale;
import io.starling.node.text.TextTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A load series and its forecast, rendered as a table, CSV, JSON or chart. */
record SeriesForecast(Load load, Forecast forecast) {
  /** Steps of the past that a plot shows for each one ahead. */
  private static final int PAST_SHOWN = 4;

  /** As JSON shows it. */
  record Report(String name, long stepMillis, List<Step> steps) {}

  /** One step ahead. */
  record Step(int ahead, String time, double mean, double lower, double upper) {}

  Report report() {
    return new Report(
        load.name(),
        load.stepMillis(),
        steps()
            .mapToObj(
                i -> new Step(i, time(i), forecast.mean(i), forecast.lower(i), forecast.upper(i)))
            .toList());
  }

  String table() {
    TextTable table = new TextTable(">ahead", "<time", ">mean", ">lower", ">upper");
    steps()
        .forEach(i ->
            table.row(
                "+" + i,
                time(i),
                number(forecast.mean(i)),
                number(forecast.lower(i)),
                number(forecast.upper(i))));
    return table.toString();
  }

  /** Three rows for each load: its mean, and the ends of the interval. */
  static String csv(List<SeriesForecast> all) {
    StringBuilder out = new StringBuilder();
    for (SeriesForecast each : all) {
      each.row(out, "mean", each.forecast::mean);
      each.row(out, "lo", each.forecast::lower);
      each.row(out, "hi", each.forecast::upper);
    }
    return out.toString();
  }

  private void row(StringBuilder out, String kind, IntToDoubleFunction value) {
    String name = load.name() + ':' + kind;
    out.append(name.matches("[^,\"\\r\\n]*") ? name : '"' + name.replace("\"", "\"\"") + '"');
    steps().forEach(i -> out.append(',').append(number(value.applyAsDouble(i))));
    out.append('\n');
  }

  /** The latest past, and the forecast after it. */
  Picture picture() {
    Load past = load.latest(PAST_SHOWN * forecast.steps());
    int last = past.samples().length;
    List<Point> actual = new ArrayList<>();
    for (int i = 0; i < last; i++) {
      if (!Double.isNaN(past.samples()[i])) {
        actual.add(new Point(i, past.samples()[i]));
      }
    }
    List<Line> lines =
        List.of(
            new Line("load", "#7f8c8d", actual),
            line("mean", "#2980b9", last, forecast::mean),
            line("lower", "#a9cce3", last, forecast::lower),
            line("upper", "#c0392b", last, forecast::upper));
    return new Picture(
        load.name(), "steps", List.of(new Panel("load", Scale.LINEAR, lines)), List.of());
  }

  private Line line(String name, String colour, int last, IntToDoubleFunction value) {
    return new Line(
        name,
        colour,
        steps().mapToObj(i -> new Point(last + i - 1, value.applyAsDouble(i))).toList());
  }

  private IntStream steps() {
    return IntStream.rangeClosed(1, forecast.steps());
  }

  private String time(int step) {
    long end = load.startMillis() + load.samples().length * load.stepMillis();
    return Instant.ofEpochMilli(end + (step - 1) * load.stepMillis()).toString();
  }

  /** Six digits are more than a forecast knows. */
  private static String number(double value) {
    return value >= 1e6
        ? String.format(Locale.ROOT, "%.0f", value)
        : String.format(Locale.ROOT, "%.6g", value);
  }
}
