package io.starling.node.cli.operate;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.PlanReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.PlanValidator;
import io.starling.node.cli.PlanValidator.Findings;
import io.starling.node.cli.PlanValidator.Task;
import io.starling.node.cli.SecretOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling plan}: what the nodes would move now, and what would come of it. */
@Command(
    name = "plan",
    header = "Show what each node would move now, and the load before and after.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nAsks every node what it would shed for the sake of balance if it decided at this moment;",
      "nothing is moved. The load is the utilisation of what a node is busiest with: cpu, memory,",
      "disk, network, or copies and primary roles as such, which decide while there is no load.",
      "Gain and cost are shares of what a node of mean utilisation has to lose. What is missing",
      "or leaves is replaced anyway, and is not part of it. A move starts when those before it to",
      "the same node are done, takes as long as earlier ones did, and is due when the node that",
      "sheds would come over its threshold. Why a segment is moved or not says",
      "`starling explain SEGMENT`.",
      "%nWith --validate the moves are tried before anybody makes them: in a simulated cluster that"
          + " has its copies where they are now, while clients go on, nodes crash, disks fail and"
          + " links break. All that must never happen is looked for, and it is said of each move in"
          + " how many runs it came to its end, after how long, how often it was undone and begun"
          + " anew, how many copies of its segment were missing at a time, and what went wrong"
          + " meanwhile. Of a large cluster parts are simulated. Copies are small there: to ship"
          + " real ones takes its time on top.",
      "%nA plan may be written by hand. A move is a segment and a node to go to. The primary's copy"
          + " goes, or that of the node named by \"from\"; to a node that has a copy, the primary"
          + " role alone:",
      "%n    {\"moves\": [{\"segment\": 17, \"to\": \"3f2a9c01\"}]}"
    },
    footer = {
      "%nExamples:",
      "    starling plan",
      "    starling plan --json | jq '.nodes[] | {node, before, after}'",
      "    starling plan --validate",
      "    starling plan --json > plan.json; starling plan --validate plan.json --seeds 500",
      "%nExit codes: 0 every node has answered, and the plan that was tried is sound; 1 otherwise;",
      "2 wrong command line."
    })
public final class PlanCommand implements Callable<Integer> {
  private static final JSON PRETTY =
      JSON.std.without(JSON.Feature.USE_FIELDS).with(JSON.Feature.PRETTY_PRINT_OUTPUT);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @ArgGroup(exclusive = false)
  private @Nullable ValidateOptions validation;

  @Option(names = "--json", description = "As JSON, for scripts, and as a file for --validate.")
  private boolean json;

  @Override
  public Integer call() throws CommandFailedException, IOException, InterruptedException {
    ValidateOptions wanted = validation;
    if (wanted != null) {
      return validate(wanted);
    }
    ClusterPlan plan = live();
    print(json ? PRETTY.asString(plan) + "\n" : plan.text());
    return plan.unreachable().isEmpty() ? 0 : 1;
  }

  /** What the nodes would do if they decided now. */
  private ClusterPlan live() throws CommandFailedException {
    List<PlanReport> reports = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    String shown = secret.text();
    for (NodeReport node : OneCluster.seenFrom(admin.address()).status(false).nodes()) {
      try {
        String said = new AdminClient(OneCluster.adminOf(node)).act("plan", Map.of(), shown);
        reports.add(PlanReport.read(said));
      } catch (IOException e) {
        unreachable.add(
            "%s at %s has no plan: %s"
                .formatted(
                    StatusText.shortened(node.id()), OneCluster.adminOf(node), e.getMessage()));
      }
    }
    return ClusterPlan.of(reports, unreachable);
  }

  private int validate(ValidateOptions wanted)
      throws CommandFailedException, IOException, InterruptedException {
    if (wanted.seeds() < 1) {
      throw new ParameterException(
          spec.commandLine(), "--seeds: " + wanted.seeds() + " is too few: give 1 or more");
    }
    List<String> unheard = List.of();
    String plan = wanted.plan().orElse("");
    if (plan.isEmpty()) {
      ClusterPlan live = live();
      unheard = live.unreachable();
      plan = PRETTY.asString(live);
    }
    StatusReport cluster = OneCluster.seenFrom(admin.address()).status(/* withSegments= */ true);
    PrintWriter meanwhile = spec.commandLine().getErr();
    unheard.forEach(meanwhile::println);
    Findings findings =
        validator()
            .validate(
                new Task(cluster, plan, wanted.first(), wanted.seeds()),
                line -> {
                  meanwhile.println(line);
                  meanwhile.flush();
                });
    print(json ? PRETTY.asString(findings.json()) + "\n" : findings.text());
    return findings.held() && unheard.isEmpty() ? 0 : 1;
  }

  private static PlanValidator validator() throws CommandFailedException {
    return ServiceLoader.load(PlanValidator.class)
        .findFirst()
        .orElseThrow(() -> new CommandFailedException("this build has no simulator in it"));
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }
}
