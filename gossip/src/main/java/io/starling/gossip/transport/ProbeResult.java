package io.starling.gossip.transport;

import com.google.protobuf.ByteString;
import io.starling.storage.id.NodeId;

/** What a probe found at an address. Both results are authenticated by the shared secret. */
public sealed interface ProbeResult {
  /** The node there belongs to a cluster. */
  record InCluster() implements ProbeResult {}

  /**
   * The node there has no cluster, and its {@link ProbeHandler} answered.
   *
   * @param address the address that it advertises
   */
  record Answered(NodeId node, PeerAddress address, ByteString answer) implements ProbeResult {}
}
