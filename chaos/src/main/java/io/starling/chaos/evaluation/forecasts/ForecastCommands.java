package io.starling.chaos.evaluation.forecasts;

import io.starling.node.cli.CommandContribution;
import java.util.List;

/** Forecasts of recorded load, as commands of the one binary. */
public final class ForecastCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    return List.of(new ForecastCommand(), new BacktestCommand(), new BenchForesightCommand());
  }
}
