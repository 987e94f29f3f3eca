package io.starling.node.server;

import io.starling.node.disk.DataDisk;
import io.starling.node.loop.LoopContext;
import io.starling.node.replication.protocol.ReplicaEvent;
import java.util.function.Consumer;

/** Passes on the transitions that event loops report, and halts the node if a loop fails. */
record LoopListener(
    Consumer<ReplicaEvent> transitions, Runnable urgentMeasure, DataDisk disk, NodeExit exit)
    implements LoopContext.TransitionListener {
  @Override
  public void happened(ReplicaEvent event) {
    transitions.accept(event);
  }

  @Override
  public void loadChanged() {
    urgentMeasure.run();
  }

  @Override
  public void failed(Throwable failure) {
    if (failure instanceof InternalError) {
      // This is how the JVM reports a failed access to a memory-mapped file.
      disk.distrust();
    }
    exit.halt("event loop failure", failure);
  }
}
