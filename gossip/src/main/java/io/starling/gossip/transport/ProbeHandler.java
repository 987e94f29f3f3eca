package io.starling.gossip.transport;

import io.starling.storage.id.NodeId;
import java.util.Optional;

/** Receives authenticated callers while this node has no cluster. Called on event loops. */
public interface ProbeHandler {
  /**
   * Answers a probe.
   *
   * @param address the address that the prober advertises
   * @return at most 65,000 bytes; empty to refuse
   */
  Optional<byte[]> answer(NodeId from, PeerAddress address, byte[] query);

  /** A member of a cluster, which advertises this address, has tried to connect. */
  void memberCalled(PeerAddress address);
}
