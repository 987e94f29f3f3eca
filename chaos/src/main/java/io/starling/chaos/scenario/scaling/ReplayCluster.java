package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.ProcessorLimit;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.AdminClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes and a spare, each in its own cgroup. Their settings are the defaults, except for
 * times.
 */
final class ReplayCluster implements AutoCloseable {
  static final int NODES_MAX = 4;

  /** The quota while loading and checking. The JVM sizes itself as it does for any smaller one. */
  static final double SETUP_CORES = 1;

  /**
   * What a JVM under the quota needs to start and warm up. Unlike the trace, this is not sped up.
   */
  private static final Duration LEAD = Duration.ofSeconds(30);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path directory;
  private final List<ServerUnderTest> nodes;
  private final ClusterUnderTest cluster;
  private final List<ProcessorLimit> quotas = new ArrayList<>();
  private @Nullable AutoscalerProcess autoscaler;

  ReplayCluster(Path directory, Duration forecastHorizon) throws IOException, InterruptedException {
    this.directory = directory;
    StarlingNode.Program program =
        StarlingNode.Program.own()
            .withFlags(
                List.of(
                    "--scale-lead-time=" + LEAD.toSeconds() + "s",
                    "--forecast-horizon=" + forecastHorizon.toSeconds() + "s"));
    nodes = StarlingNode.servers(program, Collections.nCopies(NODES_MAX, "127.0.0.1"), directory);
    cluster = ClusterUnderTest.start(nodes, /* first= */ 0, null, TIMEOUT);
  }

  /** Starts all nodes but the spare. */
  void start() throws IOException, InterruptedException {
    for (ServerProcess process : cluster.processes()) {
      String name = "starling-" + ProcessHandle.current().pid() + "-" + process.server().name();
      quotas.add(ProcessorLimit.create(name, SETUP_CORES));
      process.machine().limit(quotas.getLast());
    }
    for (ServerProcess process : cluster.processes().subList(0, NODES_MAX - 1)) {
      cluster.join(process, TIMEOUT);
    }
    cluster.awaitReady(TIMEOUT);
  }

  ClusterUnderTest servers() {
    return cluster;
  }

  AdminClient admin() {
    Address first = StarlingNode.admin(nodes.getFirst());
    return new AdminClient(new HostAndPort(first.host(), first.port()));
  }

  int spareAdminPort() {
    return StarlingNode.admin(nodes.getLast()).port();
  }

  void setQuota(double cores) throws IOException {
    for (ProcessorLimit quota : quotas) {
      quota.change(cores);
    }
  }

  /** The CPU time of each node so far. The spare is the last. */
  long[] cpuMillis() throws IOException {
    long[] millis = new long[NODES_MAX];
    for (int node = 0; node < NODES_MAX; node++) {
      millis[node] = quotas.get(node).cpuMillis();
    }
    return millis;
  }

  /** Runs {@code starling history import} on a series of request rates. */
  void importHistory(String csv) throws IOException {
    Path file = Files.writeString(directory.resolve("history.csv"), csv);
    List<String> command =
        new ArrayList<>(List.of(OwnProgram.java().toString(), "-XX:TieredStopAtLevel=1"));
    command.addAll(OwnProgram.entry());
    command.addAll(
        List.of(
            "history", "import", file.toString(), "--total=rate", "--admin=" + admin().address()));
    Files.writeString(
        directory.resolve("import.log"), HostCommand.run(TIMEOUT, command.toArray(String[]::new)));
  }

  void startAutoscaler() throws IOException {
    autoscaler =
        new AutoscalerProcess(
            directory,
            nodes.getFirst(),
            nodes.getLast(),
            quotas.getLast().prefix(),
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
    try (cluster) {
      if (autoscaler != null) {
        autoscaler.close();
      }
    } finally {
      quotas.forEach(ProcessorLimit::close);
    }
  }
}
