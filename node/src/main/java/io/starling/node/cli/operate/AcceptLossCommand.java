package io.starling.node.cli.operate;

import io.starling.node.admin.NodeReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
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

/** {@code starling accept-loss}: gives up lost segments, or a node that never returns. */
@Command(
    name = "accept-loss",
    header = "Accept the loss of segments, or of a node that will not return.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nWith --segment or --all, and no NODE: opens segments that have lost all their"
          + " copies, with whatever their members still hold. It does not cover a later loss.",
      "%nWith NODE: after many nodes lost power at once, a segment waits for all its"
          + " members, since any may hold the last copy of a write. This stops waiting for"
          + " NODE; writes that only NODE held are lost. Run it again if a node restarts before"
          + " its segments are open. If a majority is lost, see `starling recover`."
    },
    footer = {
      "%nExamples:",
      "    starling accept-loss --yes --segment 17",
      "    starling accept-loss --yes --all",
      "    starling accept-loss --yes 3f2a9c01",
      "    starling accept-loss --admin 10.0.0.2:9379 --segment 17 --yes 3f2a9c01",
      "%nExit codes: 0 all nodes confirmed, 1 a node did not, 2 usage error."
    })
public final class AcceptLossCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Option(names = "--segment", paramLabel = "NUMBER", description = "Only for this segment.")
  private @Nullable Integer segment;

  @Option(names = "--all", description = "Every segment that has lost all its copies.")
  private boolean all;

  @Mixin private SecretOption secret = new SecretOption();

  @Option(names = "--yes", description = "Confirm the loss of data.")
  private boolean yes;

  @Parameters(
      paramLabel = "NODE",
      arity = "0..1",
      description = "Node id, or its first eight digits.")
  private @Nullable String node;

  @Override
  public Integer call() throws CommandFailedException {
    if (all == (node != null || segment != null)) {
      throw new ParameterException(
          spec.commandLine(),
          all
              ? "--all cannot be combined with NODE or --segment."
              : "Give a NODE, --segment NUMBER or --all.");
    }
    if (!yes && node == null) {
      throw new ParameterException(spec.commandLine(), "Add --yes to confirm the loss of data.");
    }
    if (!yes) {
      throw new CommandFailedException(
          "data that only node " + node + " held will be lost permanently: add --yes to confirm");
    }
    PrintWriter out = spec.commandLine().getOut();
    int refused = 0;
    for (NodeReport each :
        OneCluster.seenFrom(admin.client()).status(/* withSegments= */ false).nodes()) {
      refused += tell(each, out) ? 0 : 1;
    }
    out.flush();
    return refused == 0 ? 0 : 1;
  }

  private boolean tell(NodeReport told, PrintWriter out) throws CommandFailedException {
    Map<String, String> parameters = new TreeMap<>();
    if (node != null) {
      parameters.put("node", node);
    }
    if (all) {
      parameters.put("all", "true");
    } else {
      parameters.put("segment", segment == null ? "all" : segment.toString());
    }
    HostAndPort address = OneCluster.adminOf(told);
    try {
      String text = admin.client().at(address).act("accept-loss", parameters, secret.text());
      out.printf("%s: %s%n", address, text.strip());
      return true;
    } catch (IOException e) {
      out.printf("%s: failed: %s%n", address, e.getMessage());
      return false;
    }
  }
}
