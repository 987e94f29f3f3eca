package io.starling.chaos.evaluation.balance;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling simulate-balance}. */
@Command(
    name = "simulate-balance",
    header = "Simulate load balancing in a cluster, in virtual time.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEvery simulated node runs the server's balancer. Load, gossip delay and data "
          + "transfer are modelled. The same seed gives the same result.",
      "%nScenarios:",
      "  skew   six unequal nodes, Zipf 0.99 over keys and three hot ranges",
      "  large  1,000 nodes and 16,384 segments (slow; see --nodes)",
      "  noise  random load, which should cause almost no moves",
      "  life   one node joins, then another is drained"
    },
    footer = {
      "%nColumns: mean is the utilisation under perfect balance; /mean is the busiest "
          + "node divided by the mean; roles and copies count the moves so far.",
      "%nExamples:",
      "    starling simulate-balance",
      "    starling simulate-balance --scenario large --nodes 100 --segments 2048",
      "    starling simulate-balance --scenario life --strategy aggressive --svg life.svg",
      "%nExit codes: 0 all goals met, 1 a goal missed, 2 invalid arguments."
    })
public final class SimulateBalanceCommand implements Callable<Integer> {
  private static final int QUICK_NODES_MAX = 200;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      defaultValue = "skew",
      description = "${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private Scenario scenario = Scenario.SKEW;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Nodes, 3 to 2000. Default: set by the scenario.")
  private int nodes;

  @Option(
      names = "--segments",
      paramLabel = "N",
      description = "Segments, 16 to 16384. Default: set by the scenario.")
  private int segments;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Minutes of virtual time, 4 to 1440. Default: 30 for large, else 60.")
  private int minutes;

  @Mixin private SimulationOptions simulation = new SimulationOptions();

  @Override
  public Integer call() throws IOException {
    requireRange("--nodes", nodes, 3, 2000);
    requireRange("--segments", segments, 16, 16384);
    requireRange("--minutes", minutes, 4, 1440);
    boolean slow = (nodes > 0 ? nodes : scenario.nodes) > QUICK_NODES_MAX;
    if (slow) {
      simulation.note("This will take minutes: time grows with the square of --nodes.");
    }
    BalanceReport report =
        new Staging(scenario, nodes, segments, minutes, simulation.seed(), simulation.policy())
            .play(minute -> {
              if (slow) {
                simulation.note("Simulated minute " + minute);
              }
            });
    simulation.print(report, BalanceText.of(report), BalancePicture.of(report));
    return report.held() ? 0 : 1;
  }

  /** Zero selects the default of the scenario. */
  private void requireRange(String name, int value, int min, int max) {
    if (value != 0) {
      simulation.requireRange(name, value, min, max);
    }
  }
}
