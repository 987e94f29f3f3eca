package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling drain}: empties a node. */
@Command(
    name = "drain",
    header = "Move all data off a node so that it can be stopped.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nMoves the node's primary roles and copies to other nodes while clients are"
          + " served. The node accepts no new copies, even after a restart, until"
          + " --undo.%n%nRefused if too few nodes remain for the replica count. With --force,"
          + " segments continue with a smaller odd number of copies: one instead of"
          + " three.%n%nAlso refused, unless forced, if the copies would exceed maxmemory on"
          + " nodes that then refuse writes. Nodes with an eviction policy evict keys instead."
          + " The last node cannot be drained."
    },
    footer = {
      "%nExamples:",
      "    starling drain 3f2a9c01",
      "    starling drain 3f2a9c01 --force",
      "    starling drain 3f2a9c01 --undo",
      "%nExit codes: 0 drained (or cancelled, with --undo), 1 refused or timed out (the"
          + " drain continues), 2 usage error."
    })
public final class DrainCommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 500;
  private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(15);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "NODE", description = "Node id, or its first eight digits.")
  private String node = "";

  @Option(names = "--undo", description = "Cancel the drain.")
  private boolean undo;

  @Option(
      names = "--force",
      description = "Drain even if too few nodes or too little memory remain.")
  private boolean force;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "3600",
      description = "How long to wait for the drain. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Override
  public Integer call() throws CommandFailedException, InterruptedException {
    OneCluster cluster = OneCluster.seenFrom(admin.client());
    NodeReport drained = OneCluster.node(cluster.status(/* withSegments= */ false), node);
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("undo", Boolean.toString(undo));
    parameters.put("force", Boolean.toString(force));
    PrintWriter out = spec.commandLine().getOut();
    try {
      AdminClient client = admin.client().at(OneCluster.adminOf(drained));
      out.println(client.act("drain", parameters, secret.text()).strip());
      out.flush();
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    return undo || watch(cluster, drained.id(), out) ? 0 : 1;
  }

  private boolean watch(OneCluster cluster, String id, PrintWriter out)
      throws CommandFailedException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    long newsAtNanos = System.nanoTime();
    int copies = Integer.MAX_VALUE;
    while (copies > 0 && System.nanoTime() - deadline < 0) {
      StatusReport status = cluster.status(/* withSegments= */ false);
      NodeReport node = OneCluster.node(status, id);
      // Of a node that has not told of itself yet no copy is known.
      int left = node.health() == NodeHealth.DRAINED ? 0 : Math.max(1, node.copies());
      if (left != copies) {
        copies = left;
        newsAtNanos = System.nanoTime();
        err.printf("\r%d copies left    ", copies);
        err.flush();
      }
      if (copies > 0 && System.nanoTime() - newsAtNanos > STUCK_NANOS) {
        err.println();
        out.println(whyStuck(status, copies));
        out.flush();
        newsAtNanos = System.nanoTime() + STUCK_NANOS;
      }
      if (copies > 0) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
    err.println();
    err.flush();
    String name = StatusText.shortened(id);
    out.println(
        copies == 0
            ? name + " is drained: it may be stopped"
            : name
                + " still holds "
                + copies
                + " copies; the drain continues, see `starling status`");
    out.flush();
    return copies == 0;
  }

  private static String whyStuck(StatusReport status, int copies) {
    long stay = status.nodes().stream().filter(each -> each.health() == NodeHealth.ALIVE).count();
    return "no recent progress: %d copies are left, and %d other nodes are available.%n"
            .formatted(copies, stay)
        + "If they are too few or full, start another node, cancel another drain (drain NODE"
        + " --undo), or use --force.";
  }
}
