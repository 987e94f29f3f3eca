package io.starling.chaos.simulation.seeds;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The simulation and its judge, as commands of the one binary. */
public final class SimulationCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new SimulateFaultsCommand(), new JudgeSpeedCommand());
  }
}
