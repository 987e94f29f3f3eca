package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.entries.Entries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What is kept, how much of it is asked for, and for how long. */
final class GrowOptions {
  private static final int KIB = 1 << 10;

  @Option(
      names = "--entries",
      paramLabel = "N",
      description = "Number of small entries. Default: ${DEFAULT-VALUE}.")
  private int entries = 1_000_000;

  @Option(
      names = "--value-size",
      paramLabel = "BYTES",
      description = "Value size of small entries. Default: ${DEFAULT-VALUE}.")
  private int valueSize = 200;

  @Option(
      names = "--large",
      paramLabel = "N",
      description = "Number of large entries. Default: ${DEFAULT-VALUE}.")
  private int large = 100;

  @Option(
      names = "--large-size",
      paramLabel = "KIB",
      description = "Value size of large entries, at most 8192. Default: ${DEFAULT-VALUE}.")
  private int largeKib = 8192;

  @Option(
      names = "--large-rate",
      paramLabel = "N",
      description =
          "Requests per second for large entries, in addition to --rate. Each written value"
              + " crosses the network four times. Default: ${DEFAULT-VALUE}.")
  private double largeRate = 1;

  @Option(
      names = "--steady",
      paramLabel = "SECONDS",
      description = "Duration of each steady phase. Default: ${DEFAULT-VALUE}.")
  private int steadySeconds = 60;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Duration of the unmeasured JVM warm-up. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds = 30;

  @Option(
      names = {"--phase-timeout", "--patience"},
      paramLabel = "SECONDS",
      description = "Time limit for filling or draining the new node. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds = 900;

  @Option(names = "--svg", paramLabel = "FILE", description = "Write the chart to this file.")
  private @Nullable Path svg;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Write the chart and table to a self-contained HTML file.")
  private @Nullable Path html;

  Entries entries() {
    return new Entries(entries, valueSize, large, largeKib * KIB);
  }

  double largeRate() {
    return largeRate;
  }

  Duration steady() {
    return Duration.ofSeconds(steadySeconds);
  }

  Duration warmUp() {
    return Duration.ofSeconds(warmUpSeconds);
  }

  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  Optional<Path> svg() {
    return Optional.ofNullable(svg);
  }

  Optional<Path> html() {
    return Optional.ofNullable(html);
  }
}
