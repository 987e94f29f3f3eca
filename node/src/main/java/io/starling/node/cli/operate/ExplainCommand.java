package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling explain}: why a segment is where it is. */
@Command(
    name = "explain",
    header = "Say why a segment is moved, or is not.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nAsks the segment's primary. Every way to be rid of it is judged as the node would judge"
          + " it",
      "now: how busy the nodes are (COUNT%% is by number of copies and primary roles), what the",
      "utilisation of source and target would become, the gain, the terms of the cost, the bar"
          + " that",
      "the gain less the cost has to reach, and the verdict. What is missing or leaves is moved",
      "without asking what it gains. If nothing moves at all just now, be it that moves are",
      "paused, that there are too few nodes, or that another one is filled first, that is said",
      "before all else."
    },
    footer = {
      "%nExamples:",
      "    starling explain 17",
      "    starling explain 17 --members",
      "%nExit codes: 0 explained, whatever the verdict; 1 no node answers, or the primary does not",
      "know enough of the others yet; 2 wrong command line."
    })
public final class ExplainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "SEGMENT", description = "Its number.")
  private int segment;

  @Option(
      names = "--members",
      description =
          "Ask the other members too: each may want to be rid of its copy, and sees to that"
              + " itself.")
  private boolean members;

  @Override
  public Integer call() throws CommandFailedException {
    OneCluster cluster = OneCluster.seenFrom(admin.address());
    explain(cluster.primaryOf(segment));
    if (members) {
      for (HostAndPort backup : cluster.backupsOf(segment)) {
        spec.commandLine().getOut().println("\nThe member at " + backup + ":");
        explain(backup);
      }
    }
    return 0;
  }

  private void explain(HostAndPort node) throws CommandFailedException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      Map<String, String> parameters = Map.of("segment", Integer.toString(segment));
      out.println(new AdminClient(node).act("explain", parameters, secret.text()).strip());
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    out.flush();
  }
}
