package io.starling.node.server;

import io.starling.node.platform.OldGarbage;
import io.starling.node.platform.Scheduling;
import io.starling.node.settings.NodeSettings;
import java.util.Optional;

/** Starts a {@link Node}; found by the command line as a service. */
public final class NodeProcessLauncher implements NodeLauncher {
  @Override
  public RunningNode start(NodeSettings settings) throws StartRefusedException {
    Prerequisites.check();
    Prerequisites.chooseNativeDirectory(settings.data().directory());
    Optional<Scheduling> scheduling = Scheduling.ofThisProcess();
    scheduling.ifPresent(Scheduling::lowerCompiler);
    Node node = Node.start(settings);
    scheduling.ifPresent(Scheduling::batchLoops);
    OldGarbage.watch();
    return node;
  }
}
