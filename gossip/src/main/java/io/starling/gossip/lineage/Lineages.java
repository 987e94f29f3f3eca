package io.starling.gossip.lineage;

import io.starling.gossip.lineage.Lineage.Order;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's own lineage and those that it has witnessed. It judges whether this process started on
 * an outdated copy of its directory, or in a restored cluster (docs/design/rollbacks.md).
 *
 * <pre>
 * INQUIRING, UNJOINED -> CLONED:    the original is running
 * INQUIRING           -> UNJOINED:  no peer knows a later state
 * UNJOINED            -> INQUIRING: a peer does, so all are asked again
 * INQUIRING           -> REPAIRING: a peer does
 * UNJOINED, JOINED    -> REPAIRING: peers have gone on from disks that are older than this one
 * REPAIRING           -> JOINED:    all copies and votes are durably disowned
 * UNJOINED            -> JOINED:    a peer has admitted it
 * </pre>
 *
 * Only a process that has not joined believes a peer about itself, and only an unconfirmed lineage
 * gives way. So a stray copy cannot make a running cluster doubt its data. Safe in any thread.
 */
public final class Lineages implements LineageGate {
  /** In so many ticks with a peer, gossip has told a repairing node of every configuration. */
  private static final int GOSSIP_TICKS = 10;

  /** For so long a node has only new nodes as peers before it goes on with them. */
  private static final int UNWITNESSED_TICKS_MAX = 60;

  /** A node whose peers are gone for good must not wait for ever. */
  private static final int REPAIR_TICKS_MAX = 600;

  /** In so many ticks, a peer that has stayed up has confirmed the lineages that it knows. */
  private static final int RIVAL_TICKS = 3;

  /** A cluster that has run for so many ticks gives way to no other. */
  private static final int SETTLE_TICKS = 600;

  /** The effects. No method blocks. */
  public interface Output {
    /** Stores the record after all that the node has written so far, and then runs a task. */
    void store(LineageRecord record, Runnable then);

    boolean isConnected(NodeId peer);

    /** Sends lineages to all connected peers. */
    void broadcast(LineageTable table);

    /** Disowns all copies and votes, and runs a task when that is on disk. */
    void rolledBack(NodeId witness, Runnable then);

    /** The same if the whole cluster was restored, so that these copies may be the latest. */
    void restored(Runnable then);

    long wallMillis();

    /** Whether this process has seen a primary at work in each segment that it is a member of. */
    boolean hasSeenAllPrimaries();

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
  private final IntSupplier featureLevel;
  private final Output output;
  private final WitnessedLineages witnessed;

  /** Those that the data directory knew. Any other may have joined since it was rolled back. */
  private final Set<NodeId> formerPeers;

  private Phase phase;
  private Lineage own;
  private boolean repairing;
  private boolean hasRun;
  private boolean changed;
  private boolean storing;
  private int unwitnessedTicks;
  private int gossipTicks;
  private int repairTicks;
  private boolean suspectsTwin;
  private long storedAtMillis;
  private int rivalTicks;
  private int joinedTicks;
  private boolean restored;

  /** Whether a peer, or one that it has heard from, has run since this node last did. */
  private boolean clusterStayedUp;

  /** A peer that knows a later state of this directory. */
  private @Nullable NodeId witness;

  /** As peers have witnessed it. */
  private Lineage latestOfThisNode = Lineage.NONE;

  /** What this process's repair has continued, until it has a peer. */
  private @Nullable Lineage repairedFrom;

  /**
   * @param inquires whether the node admits nobody until {@link #endInquiry}
   * @param runId random
   */
  public Lineages(
      NodeId self,
      LineageRecord stored,
      boolean inquires,
      long runId,
      IntSupplier featureLevel,
      Output output) {
    this.self = self;
    this.runId = runId;
    this.featureLevel = featureLevel;
    this.output = output;
    this.own = stored.own();
    this.witnessed = new WitnessedLineages(self, stored.witnessed(), output::isConnected);
    this.formerPeers = new TreeSet<>(stored.witnessed().keySet());
    this.repairing = stored.repairing();
    this.storedAtMillis = stored.storedAtMillis();
    this.phase = inquires ? Phase.INQUIRING : Phase.UNJOINED;
  }

  @Override
  public synchronized Lineage own() {
    return own;
  }

  @Override
  public synchronized Lineage witnessed(NodeId peer) {
    return peer.equals(self) ? own : witnessed.of(peer);
  }

  @Override
  public synchronized boolean isUnconfirmed(NodeId peer) {
    return allowsRestores() && witnessed.isUnconfirmed(peer);
  }

  @Override
  public synchronized boolean mayGiveWayTo(NodeId peer) {
    return allowsRestores() && witnessed.mayGiveWayTo(peer);
  }

  private boolean allowsRestores() {
    return featureLevel.getAsInt() >= FeatureLevel.RESTORABLE;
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
    if (isOpen()) {
      repairedFrom = null;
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
    NodeId peer = testimony.peer();
    if (own.relativeTo(testimony.ofThisNode()) == Order.DIVERGED) {
      repairAgainIfOvertaken(testimony);
      return;
    }
    if (!peer.equals(self) && testimony.theirs().relativeTo(witnessed(peer)) == Order.DIVERGED) {
      if (testimony.twin() == Twin.NONE && mayGiveWayTo(peer)) {
        witnessed.noteIfRival(peer, testimony.theirs());
        noteOwn(testimony.ofThisNode());
      }
    } else if (phase == Phase.INQUIRING || phase == Phase.UNJOINED) {
      believe(testimony);
    }
  }

  /**
   * The last progress of the previous process can reach all peers after the inquiry, and none would
   * then admit the repair. Nobody has seen it yet, so it may as well continue that later lineage.
   */
  private void repairAgainIfOvertaken(Testimony testimony) {
    Lineage from = repairedFrom;
    Lineage later = testimony.ofThisNode();
    if (from == null || !isOpen() || storing || testimony.twin() == Twin.UNCERTAIN) {
      return;
    }
    // Only once, and only for the same run: a copy must not wait for its original to stop.
    repairedFrom = null;
    if (repairing
        && testimony.twin() == Twin.NONE
        && from.generation() == later.generation()
        && from.relativeTo(later) == Order.EARLIER) {
      beginRepair();
      output.rolledBack(testimony.peer(), () -> disowned(later, 0));
    }
  }

  private void believe(Testimony testimony) {
    clusterStayedUp |= !testimony.unconfirmed() && !testimony.ofThisNode().equals(Lineage.NONE);
    if (testimony.twin() == Twin.RUNNING) {
      phase = Phase.CLONED;
    } else if (testimony.twin() == Twin.UNCERTAIN) {
      suspectsTwin = true;
    } else if (own.relativeTo(testimony.ofThisNode()) == Order.EARLIER) {
      if (noteOwn(testimony.ofThisNode()) || witness == null) {
        witness = testimony.peer();
      }
      // Others may know more, or know that the original is running.
      phase = Phase.INQUIRING;
    }
  }

  private boolean noteOwn(Lineage witnessedElsewhere) {
    boolean isLatest = witnessedElsewhere.supersedes(latestOfThisNode);
    if (isLatest) {
      latestOfThisNode = witnessedElsewhere;
    }
    return isLatest;
  }

  /** Whether a peer has reported a twin that may still run, since the last call. */
  public synchronized boolean takeTwinSuspicion() {
    boolean suspects = suspectsTwin && phase == Phase.INQUIRING;
    suspectsTwin = false;
    return suspects;
  }

  /** All peers that could be reached have testified. */
  public synchronized void endInquiry() {
    if (phase != Phase.INQUIRING) {
      return;
    }
    phase = Phase.UNJOINED;
    NodeId knowsMore = witness;
    // Late nodes disown their votes before they admit each other, or they could open a segment too.
    if ((knowsMore != null || witnessed.hasUnrepairedRival())
        && !clusterStayedUp
        && allowsRestores()) {
      restore();
    } else if (knowsMore != null) {
      Lineage latest = latestOfThisNode;
      beginRepair();
      repairedFrom = latest;
      output.rolledBack(knowsMore, () -> disowned(latest, 0));
    }
  }

  private void restore() {
    Lineage latest = latestOfThisNode.relativeTo(own) == Order.LATER ? latestOfThisNode : own;
    beginRepair();
    restored = true;
    output.restored(() -> disowned(latest, output.wallMillis()));
  }

  private void beginRepair() {
    phase = Phase.REPAIRING;
    repairing = true;
    gossipTicks = 0;
    repairTicks = 0;
  }

  private synchronized void disowned(Lineage latest, long restoredAtMillis) {
    hasRun = true;
    store(latest.with(new Lineage.Run(runId, 0, /* repairs= */ true, restoredAtMillis)));
  }

  /** All lineages known here, for a peer that has just connected. */
  public synchronized LineageTable table() {
    LineageTable table = witnessed.table();
    table.lineages().put(self, own);
    return table;
  }

  /** The restore that any node has noticed within the last day. */
  public synchronized Optional<Restore> recentRestore() {
    return Restore.in(table().lineages(), output.wallMillis());
  }

  /** Takes lineages from a connected peer. */
  public synchronized void receive(NodeId from, LineageTable table) {
    passOn(witnessed.receive(from, table));
  }

  /** Not all may reach a node that has repaired itself. */
  private void passOn(Map<NodeId, Lineage> repairs) {
    if (!repairs.isEmpty()) {
      output.broadcast(LineageTable.confirmed(repairs));
    }
  }

  /**
   * Call it once a second.
   *
   * @param hasWritten whether the journal or a segment's record has changed since the last call
   * @param hasPeers whether another node is connected
   */
  public synchronized void tick(boolean hasWritten, boolean hasPeers) {
    changed |= hasWritten;
    passOn(witnessed.tick());
    if (phase == Phase.JOINED && hasPeers && ++joinedTicks == SETTLE_TICKS) {
      witnessed.settle();
    }
    rivalTicks = witnessed.hasRivals() ? rivalTicks + 1 : 0;
    if (rivalTicks > RIVAL_TICKS && isOpen() && !storing && allowsRestores()) {
      followRivals();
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

  /**
   * Nobody has confirmed what this disk remembers of them, and they may have acknowledged writes
   * since. The gate is closed before they are accepted.
   */
  private void followRivals() {
    if (!restored && witnessed.hasUnrepairedRival()) {
      restore();
    }
    witnessed.acceptRivals();
  }

  private void storeIfDue() {
    if (phase != Phase.JOINED || storing || featureLevel.getAsInt() < FeatureLevel.RESILIENT) {
      return;
    }
    if (!hasRun) {
      hasRun = true;
      store(own.withRun(runId, /* repairs= */ false));
    } else if (changed || witnessed.hasChanged()) {
      // Storing what others did is no progress, or idle nodes would keep each other writing.
      store(changed ? own.advanced() : own);
    }
  }

  private void store(Lineage next) {
    // Until then, the next process must skip as many epochs as this one would.
    if (output.hasSeenAllPrimaries()) {
      storedAtMillis = output.wallMillis();
    }
    storing = true;
    changed = false;
    output.store(
        new LineageRecord(next, witnessed.takeForStoring(), repairing, storedAtMillis),
        () -> stored(next));
  }

  /** Peers hear only of what a crash cannot undo. */
  private synchronized void stored(Lineage next) {
    storing = false;
    phase = Phase.JOINED;
    if (!next.equals(own)) {
      own = next;
      output.broadcast(LineageTable.confirmed(Collections.singletonMap(self, own)));
    }
  }
}
