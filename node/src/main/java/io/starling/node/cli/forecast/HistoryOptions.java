package io.starling.node.cli.forecast;

import io.starling.forecast.history.Resolution;
import io.starling.node.admin.HistoryReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.cli.operate.OneCluster;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Whose load it is about, and whom to ask: the same in every command that needs a live history. */
public final class HistoryOptions {
  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--segment",
      paramLabel = "SEGMENT",
      description = "Segment number. The history is read from its primary.")
  private @Nullable Integer segment;

  /** Whether it is about a segment; otherwise about the node that is asked. */
  public boolean isSegment() {
    return segment != null;
  }

  /**
   * What the load was.
   *
   * @throws CommandFailedException if there is no such segment, or no node answers
   */
  public HistoryReport ask(Resolution step) throws CommandFailedException {
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("step", step.name().toLowerCase(Locale.ROOT));
    HostAndPort asked = admin.address();
    if (segment != null) {
      parameters.put("segment", segment.toString());
      asked = OneCluster.seenFrom(admin.client()).primaryOf(segment);
    }
    try {
      return HistoryReport.read(admin.client().at(asked).act("history", parameters, secret.text()));
    } catch (IOException e) {
      throw new CommandFailedException(asked + ": " + e.getMessage());
    }
  }
}
