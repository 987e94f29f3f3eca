package io.starling.node.cli.run;

import io.starling.node.cli.CommandContribution;
import io.starling.node.cli.forecast.EventCommand;
import io.starling.node.cli.forecast.HistoryCommand;
import io.starling.node.cli.operate.AcceptLossCommand;
import io.starling.node.cli.operate.DecisionsCommand;
import io.starling.node.cli.operate.DrainCommand;
import io.starling.node.cli.operate.ExplainCommand;
import io.starling.node.cli.operate.ForgetCommand;
import io.starling.node.cli.operate.HotKeysCommand;
import io.starling.node.cli.operate.MoveCommand;
import io.starling.node.cli.operate.PauseMovesCommand;
import io.starling.node.cli.operate.PlanCommand;
import io.starling.node.cli.operate.RecoverCommand;
import io.starling.node.cli.operate.ResumeMovesCommand;
import io.starling.node.cli.operate.StatusCommand;
import io.starling.node.cli.operate.VerifyCommand;
import io.starling.node.server.NodeLauncher;
import java.util.List;
import java.util.ServiceLoader;

/** The commands of an operator: run a node or several, look at a cluster, put load on it. */
public final class OperatorCommands implements CommandContribution {
  @Override
  public List<Object> commands() {
    NodeLauncher launcher =
        ServiceLoader.load(NodeLauncher.class)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("this build has no node in it"));
    return List.of(
        new NodeCommand(launcher),
        new DevCommand(),
        new StatusCommand(),
        new BenchCommand(),
        new BenchSyncCommand(),
        new MoveCommand(),
        new DrainCommand(),
        new ForgetCommand(),
        new PlanCommand(),
        new ExplainCommand(),
        new DecisionsCommand(),
        new HistoryCommand(),
        new HotKeysCommand(),
        new EventCommand(),
        new PauseMovesCommand(),
        new ResumeMovesCommand(),
        new VerifyCommand(),
        new AcceptLossCommand(),
        new RecoverCommand(),
        new RehearseCommand(launcher));
  }
}
