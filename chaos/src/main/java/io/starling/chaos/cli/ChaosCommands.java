package io.starling.chaos.cli;

import io.starling.chaos.benchmark.comparison.CompareCommand;
import io.starling.chaos.benchmark.growth.GrowCommand;
import io.starling.chaos.evaluation.anomalies.BacktestAnomaliesCommand;
import io.starling.chaos.evaluation.balance.SimulateBalanceCommand;
import io.starling.chaos.evaluation.comparison.ComparePoliciesCommand;
import io.starling.chaos.evaluation.forecasts.BenchForecastCommand;
import io.starling.chaos.evaluation.lapse.TimeLapseCommand;
import io.starling.chaos.evaluation.policies.SimulatePolicyCommand;
import io.starling.chaos.scenario.applications.SurviveAppsCommand;
import io.starling.chaos.scenario.decline.SurviveDeclineCommand;
import io.starling.chaos.scenario.filling.FillCommand;
import io.starling.chaos.scenario.moves.SurviveMovesCommand;
import io.starling.chaos.scenario.overload.OverloadCommand;
import io.starling.chaos.scenario.scaling.SurviveScalingCommand;
import io.starling.chaos.scenario.survival.ChaosCommand;
import io.starling.chaos.scenario.survival.RollingRestartCommand;
import io.starling.chaos.scenario.survival.SoakCommand;
import io.starling.chaos.scenario.survival.SurviveCommand;
import io.starling.chaos.simulation.seeds.JudgeSpeedCommand;
import io.starling.chaos.simulation.seeds.SimulateFaultsCommand;
import io.starling.node.cli.CommandContribution;
import java.util.List;

/** The fault tests, simulations and benchmarks that the full jar adds to the server. */
public final class ChaosCommands implements CommandContribution {
  @Override
  public List<Object> commands(Group group) {
    if (group != Group.DEVELOP) {
      return List.of();
    }
    return List.of(
        new ChaosCommand(),
        new SimulateFaultsCommand(),
        new CompareCommand(),
        new SoakCommand(),
        new RollingRestartCommand(),
        new SurviveCommand(),
        new SurviveMovesCommand(),
        new SurviveAppsCommand(),
        new SurviveDeclineCommand(),
        new SurviveScalingCommand(),
        new GrowCommand(),
        new OverloadCommand(),
        new FillCommand(),
        new SimulateBalanceCommand(),
        new SimulatePolicyCommand(),
        new ComparePoliciesCommand(),
        new TimeLapseCommand(),
        new BacktestAnomaliesCommand(),
        new BenchForecastCommand(),
        new JudgeSpeedCommand());
  }
}
