package io.starling.chaos.scenario.overload;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The command of this package. */
public final class OverloadCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new OverloadCommand());
  }
}
