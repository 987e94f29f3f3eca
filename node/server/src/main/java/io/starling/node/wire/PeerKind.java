package io.starling.node.wire;

import io.starling.gossip.transport.MessageKind;

/**
 * The table of peer message kinds used by this module. Kinds below {@link MessageKind#FIRST_FREE}
 * belong to the gossip module. The numbers are part of the peer protocol and are never changed or
 * reused.
 */
public final class PeerKind {
  /** Between replicas of a segment. */
  public static final int REPLICA = MessageKind.FIRST_FREE;

  /** Heartbeats. */
  public static final int LEASE = MessageKind.LEASE;

  /** Forwarded requests. */
  public static final int FORWARD = MessageKind.FIRST_FREE + 2;

  /** A joining node's request for the cluster metadata, and the reply. */
  public static final int CLUSTER_METADATA = MessageKind.FIRST_FREE + 3;

  /** Migration offers and reservations. */
  public static final int MIGRATION = MessageKind.FIRST_FREE + 4;

  /** Load history of segments. */
  public static final int HISTORY = MessageKind.FIRST_FREE + 5;

  /** Planned load events. */
  public static final int EVENTS = MessageKind.FIRST_FREE + 6;

  /** Segments that clients use together. */
  public static final int CO_ACCESS = MessageKind.FIRST_FREE + 11;

  /** Nodes removed by {@code starling recover}. */
  public static final int REMOVED_NODES = MessageKind.FIRST_FREE + 12;

  /** Segments that lost all replicas. */
  public static final int LOST_SEGMENTS = MessageKind.FIRST_FREE + 13;

  /** Admin requests and their responses. */
  public static final int ADMIN_CALL = MessageKind.FIRST_FREE + 14;

  /** ACL users, functions, scripts and cluster-wide parameters. */
  public static final int CATALOG = MessageKind.FIRST_FREE + 16;

  /** Wake-ups for blocked clients. */
  public static final int WAKE_UP = MessageKind.FIRST_FREE + 18;

  /** Publications and PUBSUB queries. */
  public static final int PUBSUB = MessageKind.FIRST_FREE + 17;

  /** The transfer of snapshots. */
  public static final int SNAPSHOT = MessageKind.FIRST_FREE + 19;

  /** Small replication and forwarding messages of one loop turn, from feature level 2. */
  public static final int BUNDLE = MessageKind.FIRST_FREE + 20;

  /** Change notices for client-side caches, from feature level 3. */
  public static final int CHANGE_NOTICES = MessageKind.FIRST_FREE + 21;

  private PeerKind() {}
}
