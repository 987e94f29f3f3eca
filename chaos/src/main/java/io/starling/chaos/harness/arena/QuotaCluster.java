package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.ProcessorLimit;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.AdminClient;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes on loopback, each in a cgroup with a CPU quota from its start. Needs root. */
public final class QuotaCluster implements AutoCloseable {
  /** The quota while loading and checking. The JVM sizes itself as it does for any smaller one. */
  public static final double SETUP_CORES = 1;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path directory;
  private final List<ServerUnderTest> nodes;
  private final ClusterUnderTest cluster;
  private final List<ProcessorLimit> quotas = new ArrayList<>();
  private final long[] sampledCpuMillis;
  private final long[] shippedBytes;
  private long sampledNanos = System.nanoTime();
  private double quotaCores = SETUP_CORES;

  /**
   * Sets the nodes up, and starts none.
   *
   * @param flags the settings that differ from the defaults
   */
  public QuotaCluster(Path directory, int count, List<String> flags)
      throws IOException, InterruptedException {
    this.directory = directory;
    StarlingNode.Program program = StarlingNode.Program.own().withFlags(flags);
    nodes = StarlingNode.servers(program, Collections.nCopies(count, "127.0.0.1"), directory);
    cluster = ClusterUnderTest.start(nodes, /* first= */ 0, null, TIMEOUT);
    sampledCpuMillis = new long[count];
    shippedBytes = new long[count];
  }

  /** Fails with the reason if this process may not set CPU quotas. */
  public static void requireQuotas() throws CommandFailedException {
    Optional<String> obstacle = ProcessorLimit.obstacle();
    if (obstacle.isPresent()) {
      throw new CommandFailedException(
          "cannot set CPU quotas on this machine: %s; this needs root and a writable cgroup CPU controller"
              .formatted(obstacle.get()));
    }
  }

  /** Starts the first nodes, and returns when they are ready. */
  public void start(int count) throws IOException, InterruptedException {
    for (ServerProcess process : cluster.processes()) {
      String name = "starling-" + ProcessHandle.current().pid() + "-" + process.server().name();
      quotas.add(ProcessorLimit.create(name, SETUP_CORES));
      process.machine().limit(quotas.getLast());
    }
    cluster.join(cluster.processes().getFirst(), TIMEOUT);
    for (ServerProcess process : cluster.processes().subList(1, count)) {
      cluster.launch(process);
    }
    cluster.awaitReady(TIMEOUT);
  }

  /** Starts another node within the present quota, and does not wait for it. */
  public void launch(int node) throws IOException {
    cluster.launch(cluster.processes().get(node));
  }

  /** Kills a node for good. */
  public void kill(ServerProcess node) {
    cluster.lose(List.of(node));
  }

  public Operator operator() {
    return new Operator(cluster, /* secret= */ null);
  }

  /** As the first node sees it. */
  public Placement placement() throws IOException {
    return new Placement(admin().status(/* withSegments= */ true).segments());
  }

  public void pauseMoves(boolean paused) throws IOException {
    String _ = admin().act(paused ? "cluster/pause-moves" : "cluster/resume-moves", Map.of(), null);
  }

  /** The bytes that all nodes have copied for moves so far; of a killed node, as it last said. */
  public long shippedBytes() throws IOException {
    for (ServerProcess node : members()) {
      shippedBytes[cluster.processes().indexOf(node)] =
          (long) Operator.requireMetric(node, "starling_moves_shipped_bytes_total");
    }
    return Arrays.stream(shippedBytes).sum();
  }

  public List<ServerUnderTest> nodes() {
    return nodes;
  }

  /** What to put before a command so that it runs within a node's quota. */
  public List<String> quotaPrefix(int node) {
    return quotas.get(node).prefix();
  }

  /** The first node's cluster port. */
  public Address seed() {
    return nodes.getFirst().address(ClientPort.CLUSTER);
  }

  /** A client of the first node's admin port. */
  public AdminClient admin() {
    Address first = StarlingNode.admin(nodes.getFirst());
    return new AdminClient(new HostAndPort(first.host(), first.port()));
  }

  /** The processes of the nodes that were started here, and not killed. */
  public List<ServerProcess> members() {
    return cluster.members();
  }

  /** Gives each node this quota. */
  public void setQuota(double cores) throws IOException {
    for (ProcessorLimit quota : quotas) {
      quota.change(cores);
    }
    quotaCores = cores;
  }

  /** Each node's use of its quota since the last call. */
  public List<Integer> sampleCpuPercents() throws IOException {
    long nowNanos = System.nanoTime();
    double quotaMillis = quotaCores * (nowNanos - sampledNanos) / 1e6;
    sampledNanos = nowNanos;
    List<Integer> percents = new ArrayList<>();
    for (int node = 0; node < quotas.size(); node++) {
      long millis = quotas.get(node).cpuMillis();
      // The time of a process that has ended is no longer in the sum.
      long used = Math.max(0, millis - sampledCpuMillis[node]);
      percents.add((int) Math.round(100 * used / quotaMillis));
      sampledCpuMillis[node] = millis;
    }
    return percents;
  }

  /** Runs {@code starling history import} on this text. */
  public void importHistory(String csv, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("history.csv"), csv);
    List<String> command =
        new ArrayList<>(List.of(OwnProgram.java().toString(), "-XX:TieredStopAtLevel=1"));
    command.addAll(OwnProgram.entry());
    command.addAll(List.of("history", "import", file.toString(), "--admin=" + admin().address()));
    command.addAll(List.of(options));
    Files.writeString(
        directory.resolve("import.log"), HostCommand.run(TIMEOUT, command.toArray(String[]::new)));
  }

  @Override
  public void close() {
    try {
      cluster.close();
    } finally {
      quotas.forEach(ProcessorLimit::close);
    }
  }
}
