package io.starling.gossip.lineage;

import io.starling.gossip.lineage.Lineage.Order;
import io.starling.storage.id.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The latest known lineage of each other node. One that was read from disk is <i>unconfirmed</i>
 * until its node is heard running on it, here or by a peer. After a restore of all disks, none is
 * confirmed (docs/design/rollbacks.md#restores).
 */
final class WitnessedLineages {
  private static final int NODES_MAX = 512;

  /** A connection whose process has ended is closed within so many ticks. */
  private static final int DISPUTE_TICKS = 15;

  /** For so long, progress may still arrive that a process sent before it ended. */
  private static final int IN_FLIGHT_TICKS = 3;

  private final NodeId self;
  private final Predicate<NodeId> isConnected;
  private final LinkedHashMap<NodeId, Lineage> latest;
  private final Set<NodeId> unconfirmed;

  /** What was said against a connected node. Its connection may only be half open. */
  private final Map<NodeId, Lineage> disputed = new LinkedHashMap<>();

  /** The lineages of running nodes that have diverged from unconfirmed ones. */
  private final Map<NodeId, Lineage> rivals = new LinkedHashMap<>();

  private int disputeTicks;
  private boolean changed;
  private boolean settled;

  WitnessedLineages(NodeId self, Map<NodeId, Lineage> stored, Predicate<NodeId> isConnected) {
    this.self = self;
    this.isConnected = isConnected;
    this.latest = new LinkedHashMap<>(stored);
    this.unconfirmed = new TreeSet<>(stored.keySet());
  }

  Lineage of(NodeId node) {
    return latest.getOrDefault(node, Lineage.NONE);
  }

  boolean isUnconfirmed(NodeId node) {
    return unconfirmed.contains(node);
  }

  LineageTable table() {
    return new LineageTable(new LinkedHashMap<>(latest), new TreeSet<>(unconfirmed), settled);
  }

  /** Whether a lineage has changed since {@link #takeForStoring}. */
  boolean hasChanged() {
    return changed;
  }

  Map<NodeId, Lineage> takeForStoring() {
    changed = false;
    return new LinkedHashMap<>(latest);
  }

  /** Takes lineages from a connected peer, and returns the repairs among them that are new. */
  Map<NodeId, Lineage> receive(NodeId from, LineageTable table) {
    if (table.settled()) {
      settle();
    }
    Map<NodeId, Lineage> repairs = new LinkedHashMap<>();
    table
        .lineages()
        .forEach((node, lineage) -> {
          Lineage known = of(node);
          boolean runs = !table.unconfirmed().contains(node);
          if (!node.equals(self)
              && take(from, node, lineage, runs)
              && runs
              && lineage.disowns(known)) {
            repairs.put(node, lineage);
          }
        });
    while (latest.size() > NODES_MAX) {
      NodeId oldest = latest.firstEntry().getKey();
      latest.remove(oldest);
      unconfirmed.remove(oldest);
      rivals.remove(oldest);
    }
    return repairs;
  }

  private boolean take(NodeId from, NodeId node, Lineage lineage, boolean runs) {
    Lineage known = of(node);
    if (!lineage.supersedes(known)) {
      if (runs && lineage.relativeTo(known) == Order.SAME) {
        confirm(node);
      } else if (runs) {
        noteIfRival(node, lineage);
      }
      return false;
    }
    // A process that is connected here is the original, whatever a copy has told others.
    if (!node.equals(from) && lineage.disowns(known) && isConnected.test(node)) {
      if (runs && !from.equals(self)) {
        disputed.put(node, lineage);
        disputeTicks = DISPUTE_TICKS;
      }
      return false;
    }
    replace(node, lineage);
    if (runs) {
      confirm(node);
    } else {
      unconfirmed.add(node);
    }
    if (node.equals(from) && disputeTicks <= DISPUTE_TICKS - IN_FLIGHT_TICKS) {
      disputed.remove(node); // It makes progress, so it is still running.
    }
    return true;
  }

  private void replace(NodeId node, Lineage lineage) {
    latest.remove(node);
    latest.put(node, lineage);
    changed = true;
  }

  private void confirm(NodeId node) {
    unconfirmed.remove(node);
    rivals.remove(node);
  }

  /** From now on, only a connected peer can name a rival, which that peer has accepted. */
  void settle() {
    if (!settled) {
      settled = true;
      rivals.clear();
    }
  }

  /** Whether a node that has diverged is followed on its own word. */
  boolean mayGiveWayTo(NodeId node) {
    return !settled && isUnconfirmed(node);
  }

  /** A node runs on this lineage. */
  void noteIfRival(NodeId node, Lineage lineage) {
    if (isUnconfirmed(node) && lineage.relativeTo(of(node)) == Order.DIVERGED) {
      rivals.put(node, lineage);
    }
  }

  boolean hasRivals() {
    return !rivals.isEmpty();
  }

  /** Whether a rival has gone on from an older disk without knowing that. */
  boolean hasUnrepairedRival() {
    return rivals.entrySet().stream().anyMatch(each -> !each.getValue().disowns(of(each.getKey())));
  }

  void acceptRivals() {
    rivals.forEach(this::replace);
    unconfirmed.removeAll(rivals.keySet());
    rivals.clear();
  }

  /** Call it once a second. Returns the disputed repairs that count from now on. */
  Map<NodeId, Lineage> tick() {
    Map<NodeId, Lineage> repairs = receive(self, LineageTable.confirmed(disputed));
    if (!disputed.isEmpty() && --disputeTicks == 0) {
      disputed.clear();
    }
    return repairs;
  }
}
