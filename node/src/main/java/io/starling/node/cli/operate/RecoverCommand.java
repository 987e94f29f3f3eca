package io.starling.node.cli.operate;

import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.recovery.RecoveryPlan;
import io.starling.node.recovery.RecoveryRefusedException;
import io.starling.node.recovery.SegmentList;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling recover}: reopens segments whose majority is gone for good. */
@Command(
    name = "recover",
    header = "Reopen segments that have permanently lost their majority.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nRemoves the named nodes from the cluster permanently and reopens their segments"
          + " from the surviving copies. Writes that only the named nodes held are lost. Name"
          + " every lost node; all other nodes must be running. Refused if a named node is"
          + " alive. Without --yes it only prints the plan. If interrupted, run it again."
    },
    footer = {
      "%nExamples:",
      "    starling recover 3f2a9c01 77b0e412",
      "    starling recover --admin 10.0.0.2:9379 --yes 3f2a9c01 77b0e412",
      "%nExit codes: 0 all segments are open, 1 incomplete or refused, 2 usage error."
    })
public final class RecoverCommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(names = "--yes", description = "Remove the nodes and lose what only they held.")
  private boolean yes;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait for segments to open. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Parameters(
      paramLabel = "NODE",
      arity = "1..*",
      description = "Id of a lost node, or its first eight digits.")
  private List<String> names = new ArrayList<>();

  @Override
  public Integer call() throws CommandFailedException, InterruptedException {
    RemoteSurvivors survivors = new RemoteSurvivors(admin.client(), secret.text());
    try {
      RecoveryPlan plan = RecoveryPlan.of(survivors.survey(names), names);
      describe(plan);
      if (!yes) {
        throw new CommandFailedException("nothing was changed: add --yes to carry out this plan");
      }
      List<Integer> lost = complete(plan, survivors).lostSegments();
      print(lost.isEmpty() ? "All segments are open." : SegmentList.lost(lost) + ".");
      print("Replace the removed nodes by new ones with empty data directories.");
      return lost.isEmpty() ? 0 : 1;
    } catch (RecoveryRefusedException refused) {
      throw new CommandFailedException(String.valueOf(refused.getMessage()));
    } catch (IOException e) {
      throw new CommandFailedException(
          e.getMessage()
              + "\nEvery surviving node must answer and support `recover`. It is safe to run it again.");
    }
  }

  private RecoveryPlan complete(RecoveryPlan first, RemoteSurvivors survivors)
      throws CommandFailedException, RecoveryRefusedException, IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    RecoveryPlan plan = first;
    while (!plan.isComplete()) {
      plan.advance(survivors);
      if (System.nanoTime() - deadline >= 0) {
        throw new CommandFailedException(
            "timed out waiting for "
                + SegmentList.of(plan.pendingSegments())
                + ": run the command again to continue");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      plan = RecoveryPlan.of(survivors.survey(names), names);
    }
    return plan;
  }

  private void describe(RecoveryPlan plan) {
    print("Nodes to refuse permanently: " + plan.lostNodes());
    if (!plan.withMinority().isEmpty()) {
      print("To reopen from surviving copies: " + SegmentList.of(plan.withMinority()));
      print("Acknowledged writes and deletes that only the lost nodes held will be lost.");
    }
    if (!plan.withoutMembers().isEmpty()) {
      print(
          "No surviving member, closed until `starling accept-loss --yes --all`: "
              + SegmentList.of(plan.withoutMembers()));
    }
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }
}
