package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.VersionedKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three nodes, a spare and their client. The settings are the defaults, except for times. */
final class ReplayCluster implements AutoCloseable {
  static final int NODES_MAX = 4;
  static final double WRITE_SHARE = 0.15;

  private static final int VALUE_BYTES = 100;

  /**
   * What a node under the quota needs to start, warm itself up and take its roles. Unlike the
   * trace, this is not sped up. The advice adds the time to copy the data.
   */
  private static final Duration LEAD = Duration.ofSeconds(60);

  private final Path directory;
  private final QuotaCluster nodes;
  private final PipelinedClient client;
  private @Nullable AutoscalerProcess autoscaler;

  ReplayCluster(Path directory, int keys, Duration forecastHorizon)
      throws IOException, InterruptedException {
    this.directory = directory;
    List<String> flags =
        List.of(
            "--scale-lead-time=" + LEAD.toSeconds() + "s",
            "--forecast-horizon=" + forecastHorizon.toSeconds() + "s");
    nodes = new QuotaCluster(directory, NODES_MAX, flags);
    client =
        new PipelinedClient(nodes.seed(), new VersionedKeys(IntStream.range(0, keys), VALUE_BYTES));
  }

  /** Starts all nodes but the spare, and stores the keys. */
  void start() throws IOException, InterruptedException {
    nodes.start(NODES_MAX - 1);
    ClosedLoop.fill(client);
  }

  /** The spare is the last. */
  QuotaCluster nodes() {
    return nodes;
  }

  PipelinedClient client() {
    return client;
  }

  int spareAdminPort() {
    return StarlingNode.admin(nodes.nodes().getLast()).port();
  }

  void startAutoscaler() throws IOException {
    autoscaler =
        new AutoscalerProcess(
            directory,
            nodes.nodes().getFirst(),
            nodes.nodes().getLast(),
            nodes.quotaPrefix(NODES_MAX - 1),
            "--max=" + NODES_MAX,
            "--interval=2s");
  }

  /** The autoscaler's log line for the start of the spare, once there is one. */
  Optional<String> order() throws IOException {
    return autoscaler == null
        ? Optional.empty()
        : autoscaler.log().stream().filter(line -> line.contains(": start a node")).findFirst();
  }

  @Override
  public void close() throws IOException {
    try (nodes;
        client) {
      if (autoscaler != null) {
        autoscaler.close();
      }
    }
  }
}
