package io.starling.node.cli.operate;

import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.cli.Span;
import io.starling.node.dimensions.DimensionsReport;
import io.starling.node.dimensions.TrackedValues;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling dimensions}: the load by tenant, product or another part of the keys. */
@Command(
    name = "dimensions",
    header = "Show load, trend, forecast and anomalies by key dimension.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nNeeds nodes started with --key-patterns, such as 'tenant:<tenant>:*'. Rates are sampled"
          + " over 15 seconds in the whole cluster. TREND compares with the 15 minutes before."
    },
    footer = {
      "%nExamples:",
      "    starling dimensions",
      "    starling dimensions tenant --limit 20 --ahead 6h",
      "%nExit codes: 0 shown, 1 failed or a node's counts are missing, 2 usage error."
    })
public final class DimensionsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();
  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "Dimension to show. Default: all.")
  private @Nullable String name;

  @Option(
      names = "--limit",
      paramLabel = "VALUES",
      defaultValue = "10",
      description = "Number of values of each dimension. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--ahead",
      paramLabel = "TIME",
      defaultValue = "15m",
      converter = Span.class,
      description = "Forecast horizon, up to 2d. Default: ${DEFAULT-VALUE}.")
  private Duration ahead = Duration.ZERO;

  @Mixin private JsonOption json = new JsonOption();

  /** The node's answer. */
  public record Answer(List<MissingNode> missing, DimensionsReport data) {}

  /** A node whose counts are not included. */
  public record MissingNode(String node, String reason) {}

  @Override
  public Integer call() throws CommandFailedException {
    String body;
    Answer answer;
    try {
      body = admin.client().act("cluster/dimensions", parameters(), secret.text());
      answer = Json.read(Answer.class, body);
    } catch (IOException e) {
      throw new CommandFailedException(
          admin.address() + " did not return the dimensions: " + e.getMessage());
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? body + "\n" : DimensionsText.of(answer.data()));
    out.flush();
    PrintWriter err = spec.commandLine().getErr();
    answer
        .missing()
        .forEach(each -> err.printf("Not included: node %.8s %s%n", each.node(), each.reason()));
    err.flush();
    return answer.missing().isEmpty() ? 0 : 1;
  }

  private Map<String, String> parameters() {
    if (limit < 1 || limit > TrackedValues.VALUES_MAX) {
      throw new ParameterException(
          spec.commandLine(), "--limit must be from 1 to " + TrackedValues.VALUES_MAX);
    }
    if (ahead.toSeconds() < 1 || ahead.compareTo(Duration.ofDays(2)) > 0) {
      throw new ParameterException(spec.commandLine(), "--ahead must be from 1s to 2d");
    }
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("limit", Integer.toString(limit));
    parameters.put("ahead-seconds", Long.toString(ahead.toSeconds()));
    if (name != null) {
      parameters.put("name", name);
    }
    return parameters;
  }
}
