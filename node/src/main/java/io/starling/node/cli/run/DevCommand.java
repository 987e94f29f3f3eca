package io.starling.node.cli.run;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.AdminTlsOptions;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling dev}: a cluster on this machine, every node a process of its own. */
@Command(
    name = "dev",
    header = "Run a local cluster for development.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nEach node is a separate process, so you can kill one to test failover. Ctrl-C"
          + " stops all nodes. Run the same command again to restart with the same data."
    },
    footer = {
      "%nExamples:",
      "    starling dev",
      "    starling dev --nodes 5 --base-port 16379 --data /tmp/five",
      "    starling dev -- --durability sync --maxmemory 1gb",
      "%nNode N serves plain clients on base port + N - 1. Add 1000 for its cluster port,"
          + " 1567 for its peer port and 3000 for its admin port.",
      "Exit codes: 0 stopped on request, 1 failed, 2 usage error."
    })
final class DevCommand implements Callable<Integer> {
  private static final int REPLICAS_DEFAULT = 3;
  private static final int NODES_MAX = 16;
  private static final int BASE_PORT_MAX = 65_535 - DevNode.PORT_SPAN - NODES_MAX;
  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--nodes",
      paramLabel = "COUNT",
      defaultValue = "3",
      description = "Number of nodes, 1 to 16. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      defaultValue = "6379",
      description = "Port of the first node for plain clients. Default: ${DEFAULT-VALUE}.")
  private int basePort;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "starling-dev",
      description = "Directory for the data and logs of all nodes. Default: ${DEFAULT-VALUE}.")
  private Path data = Path.of("starling-dev");

  @Option(
      names = "--restart",
      description = "Restart nodes that exit, instead of only reporting them.")
  private boolean restart;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait for all nodes to be ready. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  @Mixin private AdminTlsOptions tls = new AdminTlsOptions();

  @Parameters(
      paramLabel = "NODE-OPTION",
      arity = "0..*",
      description = "Options after -- are passed to every node.")
  private List<String> passedOn = List.of();

  /** For the shutdown hook, which runs after a failure as well as on a signal. */
  private volatile int exitCode;

  @Override
  public Integer call() throws IOException, InterruptedException, CommandFailedException {
    checkRanges();
    checkTls();
    DevPlan plan = DevPlan.of(nodes, basePort, data, passedOn);
    checkPorts(plan);
    PrintWriter out = spec.commandLine().getOut();
    DevCluster cluster = new DevCluster(new JavaChild(plan), out);
    stopOnSignal(cluster);
    try {
      run(plan, cluster, out);
      return 0;
    } catch (IOException | CommandFailedException | RuntimeException e) {
      exitCode = 1;
      throw e;
    }
  }

  private void run(DevPlan plan, DevCluster cluster, PrintWriter out)
      throws IOException, InterruptedException, CommandFailedException {
    cluster.start(plan.nodes());
    Optional<String> failure = cluster.awaitReady(this::isReady, pauseUntil(waitSeconds));
    if (failure.isPresent()) {
      cluster.stop();
      throw new CommandFailedException(failure.get());
    }
    plan.markFormed();
    out.print(DevText.of(plan, data, cluster::pid, tlsFlag()));
    out.flush();
    if (!cluster.watch(restart)) {
      throw new CommandFailedException("all nodes have exited");
    }
  }

  /**
   * Whether a node serves, and its segments have all their copies: whoever reads that the cluster
   * is ready may kill a node next. With options of their own the nodes may want another number of
   * copies.
   */
  private boolean isReady(DevNode node) {
    AdminClient admin = tls.client(node.admin());
    if (!admin.ready() || nodes < REPLICAS_DEFAULT || !passedOn.isEmpty()) {
      return admin.ready();
    }
    try {
      return admin.status(false).totals().underReplicated() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private void stopOnSignal(DevCluster cluster) {
    Runnable stop =
        () -> {
          int code = exitCode; // Read first: stopping can make the main thread fail.
          cluster.stop();
          Runtime.getRuntime().halt(code);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
  }

  /** The TLS option of this command line, as other commands need it too. */
  private Optional<String> tlsFlag() {
    var parsed = spec.commandLine().getParseResult();
    if (parsed.hasMatchedOption("--admin-ca")) {
      return Optional.of(
          "--admin-ca " + parsed.matchedOption("--admin-ca").stringValues().getLast());
    }
    return parsed.matchedOptionValue("--admin-tls", false)
        ? Optional.of("--admin-tls")
        : Optional.empty();
  }

  private void checkTls() {
    if (tlsFlag().isEmpty()
        && passedOn.stream().anyMatch(option -> option.startsWith("--admin-tls-cert"))) {
      throw new ParameterException(
          spec.commandLine(),
          "with --admin-tls-cert, give --admin-ca FILE or --admin-tls before the --");
    }
  }

  private void checkRanges() {
    if (nodes < 1 || nodes > NODES_MAX) {
      throw new ParameterException(
          spec.commandLine(), "--nodes: " + nodes + " is out of range: give 1 to " + NODES_MAX);
    }
    if (basePort < 1 || basePort > BASE_PORT_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "--base-port: " + basePort + " is out of range: give 1 to " + BASE_PORT_MAX);
    }
  }

  private static void checkPorts(DevPlan plan) throws CommandFailedException {
    Optional<Integer> port = plan.portInUse();
    if (port.isPresent()) {
      throw new CommandFailedException(
          "port %d is in use: is a cluster running already? Stop it, or give another --base-port"
              .formatted(port.get()));
    }
  }

  static DevCluster.Pause pauseUntil(int seconds) {
    long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    return () -> {
      Thread.sleep(LOOK_EVERY);
      return System.nanoTime() < deadline;
    };
  }
}
