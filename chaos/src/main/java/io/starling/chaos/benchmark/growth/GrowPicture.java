package io.starling.chaos.benchmark.growth;

import io.starling.chaos.benchmark.growth.GrowReport.Stretch;
import io.starling.chaos.benchmark.growth.Meter.Slice;
import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Scale;
import io.starling.node.chart.Picture.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Throughput and latency over time, with the phases of the run. */
final class GrowPicture {
  private GrowPicture() {}

  static Picture of(GrowReport report) {
    Panel throughput =
        new Panel(
            "requests/s",
            Scale.LINEAR,
            List.of(line(report, "completed", "#27ae60", slice -> slice.small().calls())));
    Panel latency =
        new Panel(
            "latency, ms",
            Scale.LOGARITHMIC,
            List.of(
                line(report, "p99.9", "#c0392b", slice -> slice.small().p999()),
                line(report, "p99", "#e67e22", slice -> slice.small().p99()),
                line(report, "p50", "#2980b9", slice -> slice.small().p50())));
    String title = "Join and drain: " + GrowText.subject(report);
    return new Picture(title, "seconds", List.of(throughput, latency), spans(report));
  }

  private static Line line(
      GrowReport report, String name, String colour, ToDoubleFunction<Slice> value) {
    List<Point> points = new ArrayList<>();
    for (Slice slice : report.seconds()) {
      points.add(new Point(slice.second(), value.applyAsDouble(slice)));
    }
    return new Line(name, colour, points);
  }

  private static List<Span> spans(GrowReport report) {
    List<Span> spans = new ArrayList<>();
    double from = 0;
    for (Stretch phase : report.phases()) {
      spans.add(new Span(phase.phase().word(), from, from + phase.seconds()));
      from += phase.seconds();
    }
    return spans;
  }
}
