package io.starling.node.control.partition;

import io.starling.node.quota.Headroom;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Judges by the gossiped memory of the live nodes whether a home has room for its groups. It must
 * have room for twice their size at first, so that a group is not soon removed again.
 */
public record GroupRoom(List<NodeMemory> nodes) {
  static final int GROWTH = 2;

  /** Above this share of its memory, a node gives up groups that weigh on it. */
  private static final double CROWDED = 0.75;

  private static final double HEAVY = 1.0 / 16;

  /**
   * @param heldShare of all segments, 0 to 1
   */
  public record NodeMemory(NodeId id, double usedBytes, double limitBytes, double heldShare) {
    /** What a member of the home holds more than it would without the groups. */
    private double extraBytes(double groupBytes) {
      return groupBytes * (1 - heldShare);
    }

    private double spareBytes() {
      return Math.max(0, Headroom.LASTING_SHARE * limitBytes - usedBytes);
    }

    private boolean isBurdened(double extraBytes, double totalBytes) {
      return totalBytes > CROWDED * limitBytes && extraBytes > HEAVY * limitBytes;
    }
  }

  /** Whether the members that a split would give so many bytes for the first time have room. */
  boolean fitsSplit(List<NodeId> source, List<NodeId> target, long bytes) {
    return nodes.stream()
        .filter(node -> target.contains(node.id()) && !source.contains(node.id()))
        .allMatch(node -> bytes <= node.spareBytes());
  }

  /**
   * Whether a segment with these members can become the home of so many bytes.
   *
   * @param heldBytes of the learned groups that it has already
   */
  boolean admits(List<NodeId> members, double groupBytes, double heldBytes) {
    List<NodeMemory> live = nodes.stream().filter(node -> members.contains(node.id())).toList();
    return !live.isEmpty()
        && live.stream()
            .allMatch(node -> {
              double extra = GROWTH * node.extraBytes(groupBytes);
              return extra <= node.spareBytes()
                  && !node.isBurdened(extra + node.extraBytes(heldBytes), node.usedBytes() + extra);
            });
  }

  /**
   * Whether so many grouped bytes crowd a member of their home, and other nodes could take them.
   */
  boolean isOutgrown(List<NodeId> members, long groupBytes) {
    double spareElsewhere =
        nodes.stream()
            .filter(node -> !members.contains(node.id()))
            .mapToDouble(NodeMemory::spareBytes)
            .sum();
    return nodes.stream()
        .filter(node -> members.contains(node.id()))
        .anyMatch(node ->
            node.isBurdened(node.extraBytes((double) groupBytes), node.usedBytes())
                && spareElsewhere >= HEAVY * node.limitBytes());
  }
}
