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
 * @param urgent whether requests already wait for this node, so that a later seal spares them
 *     nothing
 */
public record TargetConfiguration(
    long epoch, Placement<NodeId> placement, List<NodeId> learners, boolean urgent) {
  public TargetConfiguration {
    learners =
        learners.stream().filter(node -> !placement.members().contains(node)).sorted().toList();
  }

  public TargetConfiguration(long epoch, Placement<NodeId> placement, List<NodeId> learners) {
    this(epoch, placement, learners, /* urgent= */ false);
  }

  public TargetConfiguration urgently() {
    return new TargetConfiguration(epoch, placement, learners, /* urgent= */ true);
  }

  /** Members only. */
  public static TargetConfiguration at(long epoch, Placement<NodeId> placement) {
    return new TargetConfiguration(epoch, placement, List.of());
  }
}
