package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ScenarioCommand;
import picocli.CommandLine.Command;

/** {@code starling survive-scaling}. */
@Command(
    name = "survive-scaling",
    header = "Check that autoscaling through a peak loses no write.",
    description = {
      "%nRuns three nodes under load, announces a peak, and lets `starling autoscale` start and"
          + " stop a fourth with shell scripts. The autoscaler is killed and restarted during the"
          + " start and during the drain. Takes about two minutes.",
      "%nExits with 0 only if the node served from before the peak until after it, each script"
          + " ran once, and every acknowledged write can be read."
    })
public final class SurviveScalingCommand extends ScenarioCommand {
  @Override
  public Integer call() throws Exception {
    progress().println("Starting three nodes and the autoscaler.");
    try (Arena arena = ScalingRun.openArena()) {
      ScalingResult result = new ScalingRun(arena, progress()).run();
      arena.settle(result, progress());
      return print(result);
    }
  }
}
