package io.starling.chaos.evaluation.anomalies;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** What has to do with anomalies and failures, as commands of the one binary. */
public final class AnomalyCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(
        new DetectCommand(), new BacktestAnomaliesCommand(), new BacktestFailuresCommand());
  }
}
