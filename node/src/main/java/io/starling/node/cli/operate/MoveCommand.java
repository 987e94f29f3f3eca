package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling move}: an operator moves one segment. */
@Command(
    name = "move",
    header = "Move a segment to another node.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nIf the target has a copy, only the primary role moves. Otherwise the primary's"
          + " copy moves with the role. Returns once the move has started; follow it with"
          + " `starling status`."
    },
    footer = {
      "%nExamples:",
      "    starling move 17 --to 3f2a9c01",
      "    starling move 17 --to 3f2a9c01 --dry-run",
      "%nExit codes: 0 started, 1 refused, 2 usage error."
    })
public final class MoveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Parameters(paramLabel = "SEGMENT", description = "Segment number.")
  private int segment;

  @Option(
      names = "--to",
      paramLabel = "NODE",
      required = true,
      description = "Target node id, or its first eight digits.")
  private String to = "";

  @Option(names = "--dry-run", description = "Print the move without starting it.")
  private boolean dryRun;

  @Override
  public Integer call() throws CommandFailedException {
    AdminClient client = admin.client().at(OneCluster.seenFrom(admin.client()).primaryOf(segment));
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("segment", Integer.toString(segment));
    parameters.put("to", to);
    parameters.put("dry-run", Boolean.toString(dryRun));
    PrintWriter out = spec.commandLine().getOut();
    try {
      out.println(client.act("move", parameters, secret.text()).strip());
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    out.flush();
    return 0;
  }
}
