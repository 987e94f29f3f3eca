package io.starling.chaos.evaluation.lapse;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The command of this package. */
public final class TimeLapseCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new TimeLapseCommand());
  }
}
