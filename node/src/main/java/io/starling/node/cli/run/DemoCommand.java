package io.starling.node.cli.run;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.demo.Demo;
import io.starling.node.cli.demo.DemoNode;
import io.starling.node.cli.demo.Narrator;
import io.starling.node.server.ScratchCluster;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling demo}: owns the processes and files of the cluster that {@link Demo} uses. */
@Command(
    name = "demo",
    header = "Watch a temporary cluster handle load peaks and survive a crash.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nStarts three local nodes with generated history and load, and prints the address of"
          + " the web console. It overloads a node, announces a peak, reports what the cluster does"
          + " about each, kills a node and reads every order back. This takes two to three minutes.",
      "%nThe cluster then runs under load until Ctrl-C, which deletes its data."
    },
    footer = {
      "%nExamples:",
      "    starling demo",
      "    starling demo --exit",
      "%nExit codes: 0 all checks passed, 1 a check failed or did not finish, 2 usage error."
    })
final class DemoCommand implements Callable<Integer> {
  private static final int BASE_PORT = 6379;
  private static final int PORT_STEP = 10;
  private static final int PORT_ATTEMPTS = 100;
  private static final int START_SECONDS_MAX = 120;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--exit", description = "Stop after the last check, instead of at Ctrl-C.")
  private boolean exit;

  private volatile Outcome outcome = Outcome.UNFINISHED;

  private enum Outcome {
    UNFINISHED,
    PASSED,
    FAILED
  }

  @Override
  public Integer call() throws IOException, InterruptedException, CommandFailedException {
    int basePort = freeBasePort(BASE_PORT);
    Path data = Files.createTempDirectory("starling-demo-");
    DevPlan plan = DevPlan.of(Demo.NODES, basePort, data, Demo.nodeOptions());
    PrintWriter out = spec.commandLine().getOut();
    Narrator narrator = new Narrator(out);
    DevCluster cluster = new DevCluster(JavaChild.isolated(plan), out);
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> shutDown(cluster, plan, data, narrator), "stop"));
    narrator.heading(
        "Starling demo. The history and the load are generated; the nodes and their decisions are real.");
    narrator.say("Starting %d nodes, with temporary data in %s".formatted(Demo.NODES, data));
    try {
      start(cluster, plan);
      run(cluster, plan, narrator);
    } catch (IOException e) {
      outcome = Outcome.FAILED;
      narrator.heading("The demo failed: " + e.getMessage());
    }
    return outcome == Outcome.PASSED ? 0 : 1;
  }

  /** The first base port, from the preferred one up, at which all ports of all nodes are free. */
  static int freeBasePort(int preferred) throws CommandFailedException {
    for (int attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
      int port = preferred + attempt * PORT_STEP;
      if (DevPlan.of(Demo.NODES, port, Path.of(""), List.of()).portInUse().isEmpty()) {
        return port;
      }
    }
    throw new CommandFailedException("found no free ports on " + DevNode.HOST);
  }

  private static void start(DevCluster cluster, DevPlan plan)
      throws IOException, InterruptedException {
    cluster.start(plan.nodes());
    Optional<String> failure =
        cluster.awaitReady(
            node -> new AdminClient(node.admin()).ready(),
            DevCommand.pauseUntil(START_SECONDS_MAX));
    if (failure.isPresent()) {
      throw new IOException(failure.get());
    }
    plan.markFormed();
  }

  private void run(DevCluster cluster, DevPlan plan, Narrator narrator)
      throws IOException, InterruptedException {
    String addresses =
        "    Console:  %s%n    Client:   redis-cli -p %d"
            .formatted(plan.consoleUrl(/* tls= */ false), plan.nodes().getFirst().port());
    narrator.heading(addresses);
    List<DemoNode> nodes =
        plan.nodes().stream().<DemoNode>map(node -> new Child(cluster, node)).toList();
    try (Demo demo = new Demo(nodes, narrator)) {
      demo.run();
      outcome = narrator.summarise() ? Outcome.PASSED : Outcome.FAILED;
      if (!exit) {
        narrator.heading(
            "The cluster keeps running under load. Ctrl-C stops it and deletes its data.");
        narrator.heading(addresses);
        if (!cluster.watch(/* restart= */ false)) {
          throw new IOException("all nodes have exited");
        }
      }
    }
  }

  /** Runs on a signal and on a normal exit. What fails because of the shutdown is not reported. */
  private void shutDown(DevCluster cluster, DevPlan plan, Path data, Narrator narrator) {
    Outcome result = outcome;
    narrator.mute();
    cluster.killAll();
    PrintWriter out = spec.commandLine().getOut();
    try {
      if (result == Outcome.FAILED) {
        for (DevNode node : plan.nodes()) {
          if (Files.exists(node.directory())) {
            ScratchCluster.delete(node.directory());
          }
        }
        out.println("Stopped the nodes and deleted their data. Their logs are in " + data);
      } else {
        ScratchCluster.delete(data);
        out.println("Stopped the nodes and deleted " + data);
      }
    } catch (IOException e) {
      out.println("Stopped the nodes, but could not delete " + data + ": " + e);
    }
    out.flush();
    Runtime.getRuntime().halt(result == Outcome.PASSED ? 0 : 1);
  }

  private record Child(DevCluster cluster, DevNode node) implements DemoNode {
    @Override
    public HostAndPort plainAddress() {
      return new HostAndPort(DevNode.HOST, node.port());
    }

    @Override
    public HostAndPort clusterAddress() {
      return new HostAndPort(DevNode.HOST, node.clusterPort());
    }

    @Override
    public AdminClient admin() {
      return new AdminClient(node.admin());
    }

    @Override
    public void kill() throws IOException {
      cluster.kill(node);
    }

    @Override
    public void restart() throws IOException {
      cluster.start(List.of(node));
    }
  }
}
