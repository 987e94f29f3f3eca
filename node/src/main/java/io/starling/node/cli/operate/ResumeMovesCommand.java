package io.starling.node.cli.operate;

import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling resume-moves}. */
@Command(
    name = "resume-moves",
    header = "Let the nodes move segments of their own accord again.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nTells every node that is there. Missing copies are made all the same, and what an operator",
      "orders is done. A node that was told to pause and is away now has to be told when it is back."
    },
    footer = {
      "%nExamples:",
      "    starling resume-moves",
      "%nExit codes: 0 every node was told, 1 one was not, 2 wrong command line."
    })
public final class ResumeMovesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Override
  public Integer call() throws CommandFailedException {
    boolean all =
        OneCluster.seenFrom(admin.address())
            .tellAll("resume-moves", secret.text(), spec.commandLine().getOut());
    return all ? 0 : 1;
  }
}
