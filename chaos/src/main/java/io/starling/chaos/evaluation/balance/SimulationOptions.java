package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.chart.Picture;
import io.starling.node.chart.SvgChart;
import io.starling.node.cli.JsonOption;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options and output shared by {@code simulate-balance} and {@code simulate-policy}. */
public final class SimulationOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      defaultValue = "balanced",
      description = "conservative, balanced or aggressive. Default: ${DEFAULT-VALUE}.")
  private Strategy strategy = Strategy.BALANCED;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "Random seed. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(names = "--svg", paramLabel = "FILE", description = "Also write a chart to this file.")
  private @Nullable Path svg;

  @Mixin private JsonOption json = new JsonOption("Print the result as JSON.");

  public Policy policy() {
    return Policy.of(strategy);
  }

  public long seed() {
    return seed;
  }

  /** Rejects the command line unless an option is within inclusive bounds. */
  public void requireRange(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new ParameterException(
          spec.commandLine(),
          "%s must be between %d and %d, got %d".formatted(name, min, max, value));
    }
  }

  /** Writes the chart if requested, and prints the report as JSON or as the given text. */
  public void print(Object report, String text, Picture chart) throws IOException {
    if (svg != null) {
      Files.writeString(svg, SvgChart.of(chart));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(json.isSet() ? Json.pretty(report) : text);
    out.flush();
  }

  void note(String text) {
    spec.commandLine().getErr().println(text);
  }
}
