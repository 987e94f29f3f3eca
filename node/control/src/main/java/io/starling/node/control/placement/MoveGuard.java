package io.starling.node.control.placement;

import io.starling.forecast.shed.ZoneRule;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.quota.MemoryLimit;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Judges every automatic move, whatever its cause (docs/design/control.md#the-guard). The source
 * asks whether it keeps the segment's zones, and the target whether the copy fits into its memory.
 */
public final class MoveGuard {
  /** Of the memory: the strictest limit, up to which a node takes a copy for any cause. */
  private static final double MEMORY_FOR_ANY = 0.9;

  /** Of the memory, for a copy that no segment lacks. */
  private static final double MEMORY_FOR_BALANCE = 0.95;

  /** With fewer, a segment would not survive the loss of a node. */
  private static final int FIRST_COPIES = 3;

  private final NodeId self;
  private final int replicas;
  private final Function<NodeId, NodeLifecycle> lifecycles;
  private final TreeMap<NodeId, String> present = new TreeMap<>();

  /** Also of the absent members that this process has seen. */
  private final TreeMap<NodeId, String> zones = new TreeMap<>();

  private SortedSet<NodeId> failingDisks = new TreeSet<>();

  MoveGuard(NodeId self, int replicas, Function<NodeId, NodeLifecycle> lifecycles) {
    this.replicas = replicas;
    this.self = self;
    this.lifecycles = lifecycles;
  }

  /**
   * @param placed the members of any segment
   */
  void observe(List<Member> members, Collection<NodeId> placed) {
    present.clear();
    members.forEach(member -> present.put(member.nodeId(), member.zone()));
    zones.keySet().retainAll(placed);
    zones.putAll(present);
  }

  /** Sets the nodes that report a failing disk. */
  public void failingDisks(SortedSet<NodeId> nodes) {
    failingDisks = nodes;
  }

  boolean hasFailingDisk(NodeId node) {
    return failingDisks.contains(node);
  }

  /** Whether a node's departure may cost its segments a zone. */
  boolean mayCostZone(NodeId node) {
    return !present.containsKey(node)
        || switch (lifecycles.apply(node)) {
          case STAYS, YIELDS -> false;
          case AILS -> hasFailingDisk(node);
          case STOPS, DRAINS, EVACUATES -> true;
        };
  }

  /** Whether a segment keeps its zones, apart from those that it may lose. */
  public boolean keepsZones(List<NodeId> from, List<NodeId> to) {
    return from.equals(to)
        || isForced(from)
        || !ZoneRule.costsZone(
            zonesOf(from.stream().filter(node -> to.contains(node) || !mayCostZone(node)).toList()),
            zonesOf(to));
  }

  /**
   * The bytes that this node's copies may take with a new one; infinite if there is no limit.
   *
   * @param members of the segment before the move
   */
  public double memoryFor(MoveKind kind, List<NodeId> members, MemoryLimit limit) {
    // A full node is just over its limit, and equal nodes must still become its first backups.
    boolean grows = members.size() < Math.min(replicas, FIRST_COPIES);
    if (limit.bytes() == 0 || grows || kind == MoveKind.MANUAL || isForced(members)) {
      return Double.POSITIVE_INFINITY;
    }
    boolean required = kind == MoveKind.FILL || kind == MoveKind.DRAIN;
    if (required && replacesLostZone(members)) {
      return MEMORY_FOR_ANY * limit.bytes();
    }
    if (!limit.refuses()) {
      return Double.POSITIVE_INFINITY;
    }
    return (required ? 1 : MEMORY_FOR_BALANCE) * limit.bytes();
  }

  /**
   * The bytes that a node would accept for any cause, by which the rules choose their targets.
   *
   * @param limit 0 if it has none
   */
  public static double roomAt(double used, double limit) {
    return limit > 0 ? MEMORY_FOR_ANY * limit - used : Double.POSITIVE_INFINITY;
  }

  /** An absent member that this process never saw is taken to be in a zone of its own. */
  private boolean replacesLostZone(List<NodeId> members) {
    List<String> taken = zonesOf(members);
    boolean hasZones = present.values().stream().distinct().count() > 1;
    return taken.contains(present.get(self))
        && members.stream()
            .filter(member -> !present.containsKey(member))
            .map(zones::get)
            .anyMatch(zone -> zone == null ? hasZones : !taken.contains(zone));
  }

  private boolean isForced(List<NodeId> members) {
    return members.stream().anyMatch(node -> lifecycles.apply(node) == NodeLifecycle.EVACUATES);
  }

  private List<String> zonesOf(List<NodeId> members) {
    return members.stream().map(present::get).filter(Objects::nonNull).toList();
  }
}
