package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.Moment;
import io.starling.chaos.evaluation.lapse.DayReport.PolicyDay;
import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The busiest node, the latency and the moves over the day, a line for each policy. */
final class DayPicture {
  private static final List<String> COLOURS = List.of("#7f8c8d", "#c0392b", "#2980b9");

  /** Seconds that are shown as one point, by their mean. */
  private static final int SMOOTHED = 10;

  private DayPicture() {}

  static Picture of(DayReport report) {
    return new Picture(
        "Replay on real nodes: " + report.load(),
        "hour of the day",
        List.of(
            new Panel(
                "busiest node, % of bandwidth",
                Scale.LINEAR, lines(report, day -> points(day, moment -> 100 * moment.busiest()))),
            new Panel(
                "p99, ms", Scale.LOGARITHMIC, lines(report, day -> points(day, Moment::p99Millis))),
            new Panel("cumulative moves", Scale.LINEAR, lines(report, DayPicture::moves))),
        List.of());
  }

  private static List<Line> lines(DayReport report, Function<PolicyDay, List<Point>> points) {
    List<Line> lines = new ArrayList<>();
    for (PolicyDay day : report.days()) {
      lines.add(
          new Line(day.policy(), COLOURS.get(lines.size() % COLOURS.size()), points.apply(day)));
    }
    return lines;
  }

  private static List<Point> moves(PolicyDay day) {
    return day.moments().stream()
        .map(moment -> new Point(moment.hour(), day.moves().until(moment.hour())))
        .toList();
  }

  private static List<Point> points(PolicyDay day, ToDoubleFunction<Moment> value) {
    List<Point> points = new ArrayList<>();
    List<Moment> moments = day.moments();
    for (int from = 0; from + SMOOTHED <= moments.size(); from += SMOOTHED) {
      List<Moment> some = moments.subList(from, from + SMOOTHED);
      points.add(
          new Point(some.getFirst().hour(), some.stream().mapToDouble(value).average().orElse(0)));
    }
    return points;
  }
}
