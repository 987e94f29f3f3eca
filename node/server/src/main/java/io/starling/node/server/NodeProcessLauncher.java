package io.starling.node.server;

import io.starling.node.platform.OldGarbage;
import io.starling.node.platform.Scheduling;
import io.starling.node.platform.Umask;
import io.starling.node.settings.NodeSettings;
import io.starling.storage.chronicle.ChronicleRuntime;
import java.util.Optional;

/** Checks and tunes this process, and starts a {@link Node} in it. */
public final class NodeProcessLauncher {
  private NodeProcessLauncher() {}

  /** Returns once the ports are open, which is before the node is ready. */
  public static RunningNode start(NodeSettings settings) throws StartRefusedException {
    Prerequisites.check();
    Prerequisites.chooseNativeDirectory(settings.data().directory());
    ChronicleRuntime.chooseUnmapping();
    Umask.excludeOthers();
    Optional<Scheduling> scheduling = Scheduling.ofThisProcess();
    scheduling.ifPresent(Scheduling::lowerCompiler);
    Node node = Node.start(settings);
    scheduling.ifPresent(Scheduling::batchLoops);
    scheduling.ifPresent(Scheduling::shareQuota);
    OldGarbage.watch(node.memory()::heldByLargeRequests, node::warnOfPause);
    EarlyInitialization.start();
    node.rehearsal().start();
    return node;
  }
}
