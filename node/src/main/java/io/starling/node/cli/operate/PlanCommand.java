package io.starling.node.cli.operate;

import io.starling.node.admin.PlanReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.PlanValidator;
import io.starling.node.cli.PlanValidator.Findings;
import io.starling.node.cli.PlanValidator.Task;
import io.starling.node.cli.SecretOption;
import io.starling.node.json.Json;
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
      "%nAsks each node which balancing moves it would start now, and moves nothing. Load"
          + " is the utilisation of a node's busiest resource: cpu, memory, disk, network, disk-io or,"
          + " when idle, its number of copies and primary roles. Gain and cost are relative to"
          + " the load penalty of an average node. Replacements for missing copies and leaving"
          + " nodes are not listed.%n%nSTART follows earlier moves to the same target, DONE is"
          + " estimated from past moves, and DUE is when the source would exceed its threshold."
          + " See also `starling explain SEGMENT`.",
      "%n--validate runs the plan in a simulated cluster with the current placement,"
          + " under client load, crashes, disk faults and network faults, and checks the safety"
          + " invariants. For each move it reports completed runs, duration, rollbacks and"
          + " retries, missing copies and the faults that occurred. Large clusters are"
          + " simulated in parts. Simulated copies are small, so real transfers take longer."
          + " Requires the full starling.jar.",
      "%nYou can write a plan by hand. A move names a segment and a target. The primary's"
          + " copy moves unless \"from\" names another node. If the target has a copy, only the"
          + " primary role moves:",
      "%n    {\"moves\": [{\"segment\": 17, \"to\": \"3f2a9c01\"}]}"
    },
    footer = {
      "%nExamples:",
      "    starling plan",
      "    starling plan --json | jq '.nodes[] | {node, before, after}'",
      "    starling plan --validate",
      "    starling plan --json > plan.json; starling plan --validate plan.json --seeds 500",
      "%nExit codes: 0 all nodes responded and any validation passed, 1 otherwise, 2"
          + " usage error."
    })
public final class PlanCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @ArgGroup(exclusive = false)
  private @Nullable ValidateOptions validation;

  @Mixin private JsonOption json = new JsonOption("Print JSON, which --validate also accepts.");

  @Override
  public Integer call() throws CommandFailedException, IOException, InterruptedException {
    ValidateOptions wanted = validation;
    if (wanted != null) {
      return validate(wanted);
    }
    ClusterPlan plan = live();
    print(json.isSet() ? Json.pretty(plan) + "\n" : plan.text());
    return plan.unreachable().isEmpty() ? 0 : 1;
  }

  /** What the nodes would do if they decided now. */
  private ClusterPlan live() throws CommandFailedException {
    List<PlanReport> reports = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    OneCluster.seenFrom(admin.client())
        .askEachNode(
            "plan",
            Map.of(),
            secret.text(),
            (node, answer) -> reports.add(PlanReport.read(answer)),
            (node, reason) ->
                unreachable.add(
                    "%s at %s has no plan: %s"
                        .formatted(
                            StatusText.shortened(node.id()), OneCluster.adminOf(node), reason)));
    return ClusterPlan.of(reports, unreachable);
  }

  private int validate(ValidateOptions wanted)
      throws CommandFailedException, IOException, InterruptedException {
    if (wanted.seeds() < 1) {
      throw new ParameterException(
          spec.commandLine(), "--seeds: " + wanted.seeds() + "  is out of range: give 1 or more");
    }
    List<String> unheard = List.of();
    String plan = wanted.plan().orElse("");
    PlanValidator validator = validator();
    if (plan.isEmpty()) {
      ClusterPlan live = live();
      unheard = live.unreachable();
      plan = Json.pretty(live);
    }
    StatusReport cluster = OneCluster.seenFrom(admin.client()).status(/* withSegments= */ true);
    PrintWriter meanwhile = spec.commandLine().getErr();
    unheard.forEach(meanwhile::println);
    Findings findings =
        validator.validate(
            new Task(cluster, plan, wanted.first(), wanted.seeds()),
            line -> {
              meanwhile.println(line);
              meanwhile.flush();
            });
    print(json.isSet() ? Json.pretty(findings.json()) + "\n" : findings.text());
    return findings.held() && unheard.isEmpty() ? 0 : 1;
  }

  private static PlanValidator validator() throws CommandFailedException {
    return ServiceLoader.load(PlanValidator.class)
        .findFirst()
        .orElseThrow(() ->
            new CommandFailedException(
                "plan --validate needs the simulator, which the server jar does not contain. Run it"
                    + " with the full jar, chaos/target/starling.jar, or with ./starling. The nodes can"
                    + " keep running the server jar."));
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }
}
