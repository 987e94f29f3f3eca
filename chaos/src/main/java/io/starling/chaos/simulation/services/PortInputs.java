package io.starling.chaos.simulation.services;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.storage.id.NodeId;

/** What the rest of a process passes to its client port. */
public interface PortInputs {
  /** Most runs open no port. */
  PortInputs NONE = new PortInputs() {};

  default void wake(long waiter) {}

  default void receive(ChangeNotice notice) {}

  default void receive(NodeId from, PubSubMessage message) {}

  default void disconnected(NodeId peer) {}
}
