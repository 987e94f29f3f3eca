package io.starling.chaos.scenario.hotspot;

import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Span;
import java.util.ArrayList;
import java.util.List;

/** The p99 of each second, with a panel for each cluster and a line for each phase. */
final class HotSpotPicture {

  private static final int LEAD_SECONDS = 5;

  /** Distinct also without colour vision. The first is for moves off. */
  private static final List<String> COLOURS = List.of("#d55e00", "#0072b2", "#009e73", "#cc79a7");

  private HotSpotPicture() {}

  static Picture of(HotSpotReport report) {
    List<Panel> panels = report.clusters().stream().map(HotSpotPicture::panel).toList();
    double end =
        panels.stream()
            .flatMap(panel -> panel.lines().stream())
            .flatMap(line -> line.points().stream())
            .mapToDouble(Point::x)
            .max()
            .orElse(LEAD_SECONDS);
    String title =
        "Latency through a hot spot" + (report.invalid().isEmpty() ? "" : " (invalid run)");
    return new Picture(
        title,
        "seconds",
        panels,
        List.of(new Span("before", 0, LEAD_SECONDS), new Span("hot spot", LEAD_SECONDS, end)));
  }

  private static Panel panel(ClusterReport cluster) {
    List<Line> lines = new ArrayList<>(List.of(line("moves off", cluster.off(), 0)));
    cluster.phases().forEach(phase -> lines.add(line(phase.phase(), phase, lines.size())));
    return new Panel(
        "p99 in ms, %d nodes, %d%% writes"
            .formatted(cluster.nodes(), cluster.rates().writePercent()),
        Picture.Scale.LOGARITHMIC,
        lines);
  }

  private static Line line(String name, PhaseReport phase, int index) {
    return new Line(
        name,
        COLOURS.get(index % COLOURS.size()),
        phase.timeline().stream()
            .filter(second -> second.second() >= -LEAD_SECONDS)
            .map(second -> new Point(second.second() + LEAD_SECONDS, second.p99Millis()))
            .toList());
  }
}
