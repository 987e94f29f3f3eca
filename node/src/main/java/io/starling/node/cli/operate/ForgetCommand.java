package io.starling.node.cli.operate;

import io.starling.node.admin.AwayReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling forget}: a node will not come back. */
@Command(
    name = "forget",
    header = "Replace the copies of a dead node without waiting for the grace period.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nThe copies of a node that is down are normally replaced after the `grace`"
          + " period. This command ends the wait; the node is forgotten once no segment lists"
          + " it. Refused while the node is running or has the only copy of a segment. If it"
          + " returns, it joins like any other node, and its old copies are repaired or"
          + " deleted."
    },
    footer = {
      "%nExamples:",
      "    starling forget 3f2a9c01",
      "%nExit codes: 0 forgotten, 1 refused or timed out (replacement continues), 2 usage"
          + " error."
    })
public final class ForgetCommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 500;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "NODE", description = "Node id, or its first eight digits.")
  private String node = "";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait for the replacement. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Override
  public Integer call() throws CommandFailedException, InterruptedException {
    OneCluster cluster = OneCluster.seenFrom(admin.client());
    StatusReport status = cluster.status(/* withSegments= */ false);
    PrintWriter out = spec.commandLine().getOut();
    if (OneCluster.withIdPrefix(status.nodes(), each -> each.id(), node).size() == 1) {
      throw new CommandFailedException(
          "%s is still running: run `starling drain %s`, then stop it".formatted(node, node));
    }
    List<AwayReport> found = OneCluster.withIdPrefix(status.away(), each -> each.id(), node);
    if (found.size() != 1) {
      throw new CommandFailedException(
          "%d down nodes match \"%s\". Down: %s".formatted(found.size(), node, ids(status.away())));
    }
    String id = found.get(0).id();
    boolean all = cluster.broadcast("forget", Map.of("node", id), secret.text(), out);
    return all && watch(cluster, id, out) ? 0 : 1;
  }

  private static String ids(List<AwayReport> away) {
    return away.isEmpty()
        ? "none"
        : String.join(", ", away.stream().map(each -> StatusText.shortened(each.id())).toList());
  }

  private boolean watch(OneCluster cluster, String id, PrintWriter out)
      throws CommandFailedException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    Optional<AwayReport> left = left(cluster, id);
    while (left.isPresent() && System.nanoTime() - deadline < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      left = left(cluster, id);
    }
    out.println(
        left.map(each ->
                String.format(
                    Locale.ROOT,
                    "%s is still a member of %d segments. Replacing it needs a node that has no"
                        + " copy%nof them: start one, or wait.",
                    StatusText.shortened(id),
                    each.copies()))
            .orElse(
                StatusText.shortened(id)
                    + " is forgotten: it is no longer a member of any segment"));
    out.flush();
    return left.isEmpty();
  }

  private static Optional<AwayReport> left(OneCluster cluster, String id)
      throws CommandFailedException {
    return cluster.status(/* withSegments= */ false).away().stream()
        .filter(each -> each.id().equals(id))
        .findFirst();
  }
}
