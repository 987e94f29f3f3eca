package io.starling.chaos.evaluation.policies;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The command of this package. */
public final class PolicyCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new SimulatePolicyCommand());
  }
}
