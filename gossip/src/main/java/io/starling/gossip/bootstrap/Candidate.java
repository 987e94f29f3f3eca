package io.starling.gossip.bootstrap;

import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;

/** A node without a cluster, and the address that it advertises. */
public record Candidate(NodeId id, PeerAddress address) {}
