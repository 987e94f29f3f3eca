package io.starling.node.replication.throttle;

import io.starling.storage.id.NodeId;
import java.util.TreeMap;

/**
 * The nodes at which requests queue, as one event loop knows them: its own node, and the peers that
 * say so in their answers to heartbeats. Thread-safe.
 */
public final class WaitingClients {
  /** A queue that has just gone is likely to return if a move starts at once. */
  private static final long HOLD_NANOS_MIN = 200_000_000;

  private final NodeId self;
  private final long holdNanos;
  private final TreeMap<NodeId, Long> notedAtNanos = new TreeMap<>();

  /**
   * @param heartbeatNanos the time between two heartbeats, which a note has to outlast
   */
  public WaitingClients(NodeId self, long heartbeatNanos) {
    this.self = self;
    this.holdNanos = Math.max(HOLD_NANOS_MIN, heartbeatNanos + heartbeatNanos / 4);
  }

  public void noteHere(long nowNanos) {
    note(self, nowNanos);
  }

  public synchronized void note(NodeId node, long nowNanos) {
    notedAtNanos.put(node, nowNanos);
  }

  public boolean areHere(long nowNanos) {
    return areAt(self, nowNanos);
  }

  public synchronized boolean areAt(NodeId node, long nowNanos) {
    Long noted = notedAtNanos.get(node);
    return noted != null && nowNanos - noted < holdNanos;
  }

  public synchronized void forget(NodeId node) {
    notedAtNanos.remove(node);
  }
}
