package io.starling.node.catalog.sync;

import io.starling.node.catalog.sync.CatalogMessage.Probe;
import io.starling.node.catalog.sync.CatalogMessage.ProbeReply;
import io.starling.node.catalog.sync.CatalogReplica.Update;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Updates that wait until this node has caught up with a majority. An edit of an outdated copy
 * would bring back a deleted user, or undo an acknowledged change of one.
 *
 * <p>One round of probes runs at a time, for updates that arrived before it began. The driver
 * bounds their number.
 */
final class UpdateQueue {
  private static final int BATCH_MAX = 64;

  private final List<Update> updates = new ArrayList<>();
  private final TreeMap<NodeId, VersionVector> replies = new TreeMap<>();
  private int batchSize;
  private long round;
  private int ticksWaited;

  void addAll(List<Update> more) {
    updates.addAll(more);
  }

  boolean isEmpty() {
    return updates.isEmpty();
  }

  /** Begins a round unless one is running. The clock keeps a restart from repeating its number. */
  boolean beginRound(long wallMicros) {
    if (batchSize > 0) {
      return false;
    }
    batchSize = Math.min(BATCH_MAX, updates.size());
    round = Math.max(round + 1, wallMicros);
    ticksWaited = 0;
    replies.clear();
    return true;
  }

  Probe probe() {
    return new Probe(round);
  }

  void receive(NodeId from, ProbeReply reply) {
    if (reply.round() == round) {
      replies.putIfAbsent(from, reply.stored());
    }
  }

  /** Whether {@code seen} has all that the peer had stored when the round began. */
  boolean hasCaughtUpWith(NodeId peer, VersionVector seen) {
    VersionVector theirs = replies.get(peer);
    return theirs != null && seen.coversAll(theirs);
  }

  /**
   * Returns the round's age in ticks, which leaves out the time that this node's disk blocked it.
   */
  int tick() {
    return ++ticksWaited;
  }

  /** Ends the round. */
  List<Update> takeBatch() {
    List<Update> batch = List.copyOf(updates.subList(0, batchSize));
    updates.subList(0, batchSize).clear();
    batchSize = 0;
    return batch;
  }

  List<Update> takeAll() {
    batchSize = updates.size();
    return takeBatch();
  }
}
