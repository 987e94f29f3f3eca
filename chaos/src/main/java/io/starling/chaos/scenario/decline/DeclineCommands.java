package io.starling.chaos.scenario.decline;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The command of this package. */
public final class DeclineCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new SurviveDeclineCommand());
  }
}
