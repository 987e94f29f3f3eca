package io.starling.node.cli.run;

import io.starling.node.cli.CommandContribution;
import io.starling.node.cli.CommandContribution.Group;
import io.starling.node.cli.anomalies.BacktestFailuresCommand;
import io.starling.node.cli.anomalies.DetectCommand;
import io.starling.node.cli.autoscale.AutoscaleCommand;
import io.starling.node.cli.backup.BackupCommand;
import io.starling.node.cli.backup.RestoreCommand;
import io.starling.node.cli.forecast.EventCommand;
import io.starling.node.cli.forecast.HistoryCommand;
import io.starling.node.cli.importing.ImportCommand;
import io.starling.node.cli.layout.LayoutCommand;
import io.starling.node.cli.operate.AcceptLossCommand;
import io.starling.node.cli.operate.BroadcastCommand;
import io.starling.node.cli.operate.ChainsCommand;
import io.starling.node.cli.operate.DimensionsCommand;
import io.starling.node.cli.operate.DrainCommand;
import io.starling.node.cli.operate.ExplainCommand;
import io.starling.node.cli.operate.ForgetCommand;
import io.starling.node.cli.operate.ForkCommand;
import io.starling.node.cli.operate.HotKeysCommand;
import io.starling.node.cli.operate.MoveCommand;
import io.starling.node.cli.operate.PlanCommand;
import io.starling.node.cli.operate.RecoverCommand;
import io.starling.node.cli.operate.StatusCommand;
import io.starling.node.cli.operate.VerifyCommand;
import io.starling.node.cli.series.BacktestCommand;
import io.starling.node.cli.series.ForecastCommand;
import io.starling.node.cli.upgrade.UpgradeCommand;
import io.starling.node.cli.upstream.NginxUpstreamCommand;
import io.starling.node.server.NodeProcessLauncher;
import java.util.List;

/** The commands of the server jar. */
public final class OperatorCommands implements CommandContribution {
  @Override
  public List<Object> commands(Group group) {
    return switch (group) {
      case RUN ->
          List.of(new DevCommand(), new NodeCommand(NodeProcessLauncher::start), new DemoCommand());
      case INSPECT ->
          List.of(
              new StatusCommand(),
              new HotKeysCommand(),
              new VerifyCommand(),
              new DimensionsCommand(),
              new ChainsCommand());
      case DATA -> List.of(new BackupCommand(), new RestoreCommand(), new ImportCommand());
      case NODES ->
          List.of(
              new DrainCommand(),
              new UpgradeCommand(),
              new ForgetCommand(),
              new AutoscaleCommand());
      case BALANCE ->
          List.of(
              new BroadcastCommand.Decisions(),
              new ExplainCommand(),
              new PlanCommand(),
              new MoveCommand(),
              new BroadcastCommand.PauseMoves(),
              new BroadcastCommand.ResumeMoves(),
              new LayoutCommand());
      case FORECAST ->
          List.of(
              new EventCommand(),
              new ForecastCommand(),
              new HistoryCommand(),
              new DetectCommand(),
              new BacktestCommand());
      case RECOVER -> List.of(new RecoverCommand(), new AcceptLossCommand(), new ForkCommand());
      case TOOLS ->
          List.of(
              new BenchCommand(),
              new BenchSyncCommand(),
              new NginxUpstreamCommand(),
              new CompletionCommand());
      case DEVELOP ->
          List.of(new BacktestFailuresCommand(), new RehearseCommand(NodeProcessLauncher::start));
    };
  }
}
