package io.starling.node.replication.protocol;

import io.starling.forecast.shed.Placement;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * The configuration that a segment's primary should move to.
 *
 * @param epoch the only epoch in which this target applies, since members differ between epochs
 * @param placement the desired primary and members
 * @param learners non-voting replicas to keep in sync: former members needed for a rollback
 * @param haste what the handover may leave out
 */
public record TargetConfiguration(
    long epoch, Placement<NodeId> placement, List<NodeId> learners, Haste haste) {

  /** How much care a handover takes. */
  public enum Haste {
    /** Reads first shift to a new member that is to lead, and may show it to be unfit. */
    CAUTIOUS,
    /** The role goes with the copy at once, since the move is needed however it turns out. */
    DIRECT,
    /** As direct. Requests already wait for this node, so a later seal spares them nothing. */
    URGENT
  }

  public TargetConfiguration {
    learners =
        learners.stream().filter(node -> !placement.members().contains(node)).sorted().toList();
  }

  public TargetConfiguration(long epoch, Placement<NodeId> placement, List<NodeId> learners) {
    this(epoch, placement, learners, Haste.CAUTIOUS);
  }

  /** Members only. */
  public static TargetConfiguration at(long epoch, Placement<NodeId> placement) {
    return new TargetConfiguration(epoch, placement, List.of());
  }
}
