package io.starling.chaos.benchmark.scale;

import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.report.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures clusters of several sizes, one after the other.
 *
 * @param duration of each throughput measurement
 */
public record ScaleBenchmark(
    List<ScaleCase> cases, Duration warmUp, Duration duration, PrintWriter progress) {
  /**
   * Returns the results in Markdown. A case that fails keeps the figures it had by then.
   *
   * @param failures told of each failed case
   */
  public String run(Stage stage, Consumer<String> failures) throws InterruptedException {
    Map<String, Map<ScaleCase, String>> rows = new LinkedHashMap<>();
    StringBuilder notes = new StringBuilder();
    for (ScaleCase size : cases) {
      BiConsumer<String, String> figures =
          (name, value) -> {
            rows.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(size, value);
            progress.println(size + ": " + name + ": " + value);
          };
      try (Stage own = stage.nested("--segments=" + size.segments())) {
        new ScaleRun(size, own.starlingWithSpare(/* oneSession= */ false), figures)
            .run(warmUp, duration);
      } catch (IOException | RuntimeException failed) {
        String reason = size + ": " + failed.getMessage();
        failures.accept(reason);
        notes
            .append("\nFailed with ")
            .append(reason.lines().findFirst().orElseThrow())
            .append(".\n");
      }
    }
    return """
    **Scale.** One run of each size on three nodes, with 16 B keys and %d B values. Throughput is \
    that of cluster clients at pipeline %d, for %d s after a warm-up of %d s.

    %s%s\
    """
        .formatted(
            Growth.VALUE_BYTES,
            ScaleRun.PIPELINE,
            duration.toSeconds(),
            warmUp.toSeconds(),
            table(rows),
            notes);
  }

  private String table(Map<String, Map<ScaleCase, String>> rows) {
    Table table =
        new Table(
            Stream.concat(Stream.of("<figure"), cases.stream().map(size -> ">" + size))
                .toArray(String[]::new));
    rows.forEach((name, values) ->
        table.row(
            Stream.concat(
                    Stream.of(name),
                    cases.stream().map(size -> values.getOrDefault(size, "failed")))
                .toArray()));
    return table.markdown();
  }
}
