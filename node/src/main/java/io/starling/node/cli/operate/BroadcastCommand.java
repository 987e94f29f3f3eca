package io.starling.node.cli.operate;

import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that sends the admin action of the same name to every running node. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract sealed class BroadcastCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Override
  public Integer call() throws CommandFailedException {
    boolean all =
        OneCluster.seenFrom(admin.client())
            .broadcast(spec.name(), Map.of(), secret.text(), spec.commandLine().getOut());
    return all ? 0 : 1;
  }

  @Command(
      name = "pause-moves",
      header = "Pause automatic balancing on all nodes.",
      description = {
        "%nApplies to all running nodes and survives their restart, but not to nodes that"
            + " join later. Missing copies are still replaced, and operator commands still move"
            + " segments. `starling status` shows how many nodes are paused."
      },
      footer = {"%nExit codes: 0 all nodes confirmed, 1 a node did not, 2 usage error."})
  public static final class PauseMoves extends BroadcastCommand {}

  @Command(
      name = "resume-moves",
      header = "Resume automatic balancing on all nodes.",
      description = {
        "%nApplies to all running nodes. If a paused node is down, run this again when it"
            + " is back."
      },
      footer = {"%nExit codes: 0 all nodes confirmed, 1 a node did not, 2 usage error."})
  public static final class ResumeMoves extends BroadcastCommand {}

  @Command(
      name = "decisions",
      header = "Show each node's recent balancing decisions.",
      footer = {"%nExit codes: 0 all nodes responded, 1 a node did not, 2 usage error."})
  public static final class Decisions extends BroadcastCommand {}
}
