package io.starling.gossip.lineage;

import io.starling.gossip.lineage.Lineage.Order;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's own lineage and those that it has witnessed. It judges whether this process started on
 * an outdated copy of its directory (docs/design/rollbacks.md).
 *
 * <pre>
 * INQUIRING, UNJOINED -> CLONED:    the original is running
 * INQUIRING           -> UNJOINED:  no peer knows a later state
 * UNJOINED            -> INQUIRING: a peer does, so all are asked again
 * INQUIRING           -> REPAIRING: a peer does
 * REPAIRING           -> JOINED:    all copies and votes are durably disowned
 * UNJOINED            -> JOINED:    a peer has admitted it
 * </pre>
 *
 * Only a process that has not joined believes a peer about itself, so a stray copy cannot make a
 * running node doubt its data. Safe in any thread.
 */
public final class Lineages implements LineageGate {
  private static final int WITNESSED_MAX = 512;

  /** In so many ticks with a peer, gossip has told a repairing node of every configuration. */
  private static final int GOSSIP_TICKS = 10;

  /** For so long a node has only new nodes as peers before it goes on with them. */
  private static final int UNWITNESSED_TICKS_MAX = 60;

  /** A node whose peers are gone for good must not wait for ever. */
  private static final int REPAIR_TICKS_MAX = 600;

  /** A connection whose process has ended is closed within so many ticks. */
  private static final int DISPUTE_TICKS = 15;

  /** For so long, progress may still arrive that a process sent before it ended. */
  private static final int IN_FLIGHT_TICKS = 3;

  /** The effects. No method blocks. */
  public interface Output {
    /** Stores the record after all that the node has written so far, and then runs a task. */
    void store(LineageRecord record, Runnable then);

    boolean isConnected(NodeId peer);

    /** Sends lineages to all connected peers. */
    void broadcast(Map<NodeId, Lineage> table);

    /** Disowns all copies and votes, and runs a task when that is on disk. */
    void rolledBack(NodeId witness, Runnable then);

    /** Gossip has told the node of all segments and epochs that it had forgotten. */
    void repaired();
  }

  private enum Phase {
    INQUIRING,
    UNJOINED,
    REPAIRING,
    JOINED,
    CLONED
  }

  private final NodeId self;
  private final long runId;
  private final BooleanSupplier isEnabled;
  private final Output output;
  private final LinkedHashMap<NodeId, Lineage> witnessed;

  /** Those that the data directory knew. Any other may have joined since it was rolled back. */
  private final Set<NodeId> formerPeers;

  /** What was said against a connected node. Its connection may only be half open. */
  private final Map<NodeId, Lineage> disputed = new LinkedHashMap<>();

  private int disputeTicks;
  private Phase phase;
  private Lineage own;
  private boolean repairing;
  private boolean hasRun;
  private boolean changed;
  private boolean storing;
  private boolean witnessedMore;
  private int unwitnessedTicks;
  private int gossipTicks;
  private int repairTicks;
  private boolean suspectsTwin;
  private @Nullable Testimony latestRollback;

  /**
   * @param inquires whether the node admits nobody until {@link #endInquiry}
   * @param runId random
   * @param isEnabled whether the feature level allows lineages
   */
  public Lineages(
      NodeId self,
      LineageRecord stored,
      boolean inquires,
      long runId,
      BooleanSupplier isEnabled,
      Output output) {
    this.self = self;
    this.runId = runId;
    this.isEnabled = isEnabled;
    this.output = output;
    this.own = stored.own();
    this.witnessed = new LinkedHashMap<>(stored.witnessed());
    this.formerPeers = new TreeSet<>(witnessed.keySet());
    this.repairing = stored.repairing();
    this.phase = inquires ? Phase.INQUIRING : Phase.UNJOINED;
  }

  @Override
  public synchronized Lineage own() {
    return own;
  }

  @Override
  public synchronized Lineage witnessed(NodeId peer) {
    return peer.equals(self) ? own : witnessed.getOrDefault(peer, Lineage.NONE);
  }

  @Override
  public synchronized boolean isOpen() {
    return phase == Phase.UNJOINED || phase == Phase.JOINED;
  }

  @Override
  public synchronized boolean hasJoined() {
    return phase == Phase.JOINED;
  }

  public synchronized boolean isRepairing() {
    return repairing;
  }

  /** Whether the peers must be asked, and {@link #endInquiry} called. */
  public synchronized boolean isInquiring() {
    return phase == Phase.INQUIRING;
  }

  public synchronized boolean isClone() {
    return phase == Phase.CLONED;
  }

  @Override
  public synchronized boolean admit(NodeId peer, Lineage lineage) {
    // A new node knows nothing of this one, so the witnesses may still object.
    if ((formerPeers.contains(peer) && !lineage.equals(Lineage.NONE)) || own.equals(Lineage.NONE)) {
      join();
    }
    return isOpen();
  }

  private void join() {
    if (phase == Phase.UNJOINED) {
      phase = Phase.JOINED;
      storeIfDue();
    }
  }

  @Override
  public synchronized void testified(Testimony testimony) {
    Order order = own.relativeTo(testimony.ofThisNode());
    boolean credible =
        order != Order.DIVERGED
            && (testimony.peer().equals(self)
                || testimony.theirs().relativeTo(witnessed(testimony.peer())) != Order.DIVERGED);
    if (!credible || (phase != Phase.INQUIRING && phase != Phase.UNJOINED)) {
      return;
    }
    if (testimony.twin() == Twin.RUNNING) {
      phase = Phase.CLONED;
    } else if (testimony.twin() == Twin.UNCERTAIN) {
      suspectsTwin = true;
    } else if (order == Order.EARLIER) {
      if (latestRollback == null
          || supersedes(testimony.ofThisNode(), latestRollback.ofThisNode())) {
        latestRollback = testimony;
      }
      // Others may know more, or know that the original is running.
      phase = Phase.INQUIRING;
    }
  }

  /** Whether a peer has reported a twin that may still run, since the last call. */
  public synchronized boolean takeTwinSuspicion() {
    boolean suspects = suspectsTwin && phase == Phase.INQUIRING;
    suspectsTwin = false;
    return suspects;
  }

  /** All peers that could be reached have testified. */
  public synchronized void endInquiry() {
    if (phase == Phase.INQUIRING) {
      phase = Phase.UNJOINED;
      if (latestRollback != null) {
        repair(latestRollback);
      }
    }
  }

  private void repair(Testimony testimony) {
    phase = Phase.REPAIRING;
    repairing = true;
    gossipTicks = 0;
    repairTicks = 0;
    output.rolledBack(testimony.peer(), () -> disowned(testimony.ofThisNode()));
  }

  private synchronized void disowned(Lineage latest) {
    hasRun = true;
    store(latest.withRun(runId, /* repairs= */ true));
  }

  /** All lineages known here, for a peer that has just connected. */
  public synchronized Map<NodeId, Lineage> table() {
    Map<NodeId, Lineage> table = new LinkedHashMap<>(witnessed);
    table.put(self, own);
    return table;
  }

  /**
   * Takes lineages from a connected peer. A repair is passed on, since not all may reach its node.
   */
  public synchronized void receive(NodeId from, Map<NodeId, Lineage> table) {
    Map<NodeId, Lineage> repairs = new LinkedHashMap<>();
    table.forEach(
        (node, lineage) -> {
          Lineage known = witnessed(node);
          if (node.equals(self) || !supersedes(lineage, known)) {
            return;
          }
          // A process that is connected here is the original, whatever a copy has told others.
          if (!node.equals(from) && lineage.disowns(known) && output.isConnected(node)) {
            if (!from.equals(self)) {
              disputed.put(node, lineage);
              disputeTicks = DISPUTE_TICKS;
            }
          } else {
            witnessed.remove(node);
            witnessed.put(node, lineage);
            witnessedMore = true;
            if (node.equals(from) && disputeTicks <= DISPUTE_TICKS - IN_FLIGHT_TICKS) {
              disputed.remove(node); // It makes progress, so it is still running.
            }
            if (lineage.disowns(known)) {
              repairs.put(node, lineage);
            }
          }
        });
    while (witnessed.size() > WITNESSED_MAX) {
      witnessed.pollFirstEntry();
    }
    if (!repairs.isEmpty()) {
      output.broadcast(repairs);
    }
  }

  /** A repair continues the latest lineage that its node could learn, and others may know more. */
  private static boolean supersedes(Lineage lineage, Lineage known) {
    Order order = lineage.relativeTo(known);
    return order == Order.LATER || (order == Order.DIVERGED && lineage.disowns(known));
  }

  /**
   * Call it once a second.
   *
   * @param hasWritten whether the journal or a segment's record has changed since the last call
   * @param hasPeers whether another node is connected
   */
  public synchronized void tick(boolean hasWritten, boolean hasPeers) {
    changed |= hasWritten;
    if (!disputed.isEmpty()) {
      receive(self, disputed);
      if (--disputeTicks == 0) {
        disputed.clear();
      }
    }
    if (phase == Phase.UNJOINED && hasPeers && ++unwitnessedTicks == UNWITNESSED_TICKS_MAX) {
      join();
    }
    if (repairing && phase != Phase.REPAIRING) {
      repairTicks++;
      gossipTicks = hasPeers ? gossipTicks + 1 : 0;
    }
    if (repairing && (gossipTicks >= GOSSIP_TICKS || repairTicks >= REPAIR_TICKS_MAX)) {
      repairing = false;
      changed = true;
      output.repaired();
    }
    storeIfDue();
  }

  private void storeIfDue() {
    if (phase != Phase.JOINED || storing || !isEnabled.getAsBoolean()) {
      return;
    }
    if (!hasRun) {
      hasRun = true;
      store(own.withRun(runId, /* repairs= */ false));
    } else if (changed || witnessedMore) {
      // Storing what others did is no progress, or idle nodes would keep each other writing.
      store(changed ? own.advanced() : own);
    }
  }

  private void store(Lineage next) {
    storing = true;
    changed = false;
    witnessedMore = false;
    output.store(
        new LineageRecord(next, new LinkedHashMap<>(witnessed), repairing), () -> stored(next));
  }

  /** Peers hear only of what a crash cannot undo. */
  private synchronized void stored(Lineage next) {
    storing = false;
    phase = Phase.JOINED;
    if (!next.equals(own)) {
      own = next;
      output.broadcast(Collections.singletonMap(self, own));
    }
  }
}
