package io.starling.node.wire;

import io.starling.gossip.transport.MessageKind;

/** The kinds of messages between nodes that are defined here. Numbers are never reused. */
public final class PeerKind {
  /** Between replicas of a segment. */
  public static final int REPLICA = MessageKind.FIRST_FREE;

  /** Heartbeats. */
  public static final int LEASE = MessageKind.LEASE;

  /** Forwarded requests. */
  public static final int FORWARD = MessageKind.FIRST_FREE + 2;

  private PeerKind() {}
}
