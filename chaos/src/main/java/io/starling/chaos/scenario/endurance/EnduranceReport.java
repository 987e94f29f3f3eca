package io.starling.chaos.scenario.endurance;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.node.chart.Picture;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outcome of {@code starling chaos endurance}.
 *
 * @param errors that clients saw, by their code
 */
record EnduranceReport(
    boolean held,
    int minutes,
    long tasks,
    Map<String, Long> errors,
    List<Level> levels,
    List<Sample> samples)
    implements Verdict {
  private static final double GROWTH_MAX = 1.1;
  private static final List<String> COLOURS = List.of("#0072b2", "#d55e00");

  record Sample(int minute, String node, Map<Figure, Double> figures) {
    double of(Figure figure) {
      return Objects.requireNonNull(figures.get(figure));
    }

    String text() {
      return Stream.of(Figure.values())
          .map(figure -> figure.name().toLowerCase(Locale.ROOT) + " " + Math.round(of(figure)))
          .collect(Collectors.joining(", ", "%3d min, %s: ".formatted(minute, node), ""));
    }
  }

  /** A figure in the second and the last quarter of the run. */
  record Level(String node, Figure figure, double second, double last) {
    boolean isSteady() {
      return last <= GROWTH_MAX * second;
    }
  }

  /**
   * @param minutes a multiple of four, with samples in each
   */
  static EnduranceReport of(
      int minutes, long tasks, Map<String, Long> errors, List<Sample> samples) {
    List<Level> levels = new ArrayList<>();
    for (String node : nodesOf(samples)) {
      List<Sample> own = samples.stream().filter(each -> each.node().equals(node)).toList();
      for (Figure figure : Figure.values()) {
        List<Double> values = own.stream().map(each -> each.of(figure)).toList();
        levels.add(
            new Level(
                node,
                figure,
                figure.summary(values.subList(minutes / 4, minutes / 2)),
                figure.summary(values.subList(minutes / 4 * 3, minutes))));
      }
    }
    boolean held = errors.isEmpty() && levels.stream().allMatch(Level::isSteady);
    return new EnduranceReport(held, minutes, tasks, errors, levels, samples);
  }

  private static List<String> nodesOf(List<Sample> samples) {
    return samples.stream().map(Sample::node).distinct().toList();
  }

  Picture picture() {
    return new Picture(
        "Resources of two nodes, while a third restarts",
        "minutes",
        Stream.of(Figure.values()).map(this::panel).toList(),
        List.of(
            new Picture.Span("second quarter", minutes / 4.0, minutes / 2.0),
            new Picture.Span("last quarter", minutes * 0.75, minutes)));
  }

  private Picture.Panel panel(Figure figure) {
    List<Picture.Line> lines = new ArrayList<>();
    for (String node : nodesOf(samples)) {
      List<Picture.Point> points =
          samples.stream()
              .filter(each -> each.node().equals(node))
              .map(each -> new Picture.Point(each.minute(), each.of(figure)))
              .toList();
      lines.add(new Picture.Line(node, COLOURS.get(lines.size() % COLOURS.size()), points));
    }
    return new Picture.Panel(figure.title(), Picture.Scale.LINEAR, lines);
  }

  @Override
  public String text() {
    TextTable table =
        new TextTable("<NODE", "<FIGURE", ">SECOND QUARTER", ">LAST QUARTER", "<VERDICT");
    for (Level level : levels) {
      table.row(
          level.node(),
          level.figure().title(),
          String.format(Locale.ROOT, "%.1f", level.second()),
          String.format(Locale.ROOT, "%.1f", level.last()),
          level.isSteady() ? "steady" : "GROWS");
    }
    String seen = errors.isEmpty() ? "no error" : "the errors " + errors;
    return table
        + String.format(Locale.ROOT, "%,d tasks in %d minutes, with %s.%n", tasks, minutes, seen)
        + result();
  }
}
