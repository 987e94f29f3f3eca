package io.starling.node.replication.protocol;

import io.starling.forecast.shed.Placement;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * What the primary of a segment is to bring about.
 *
 * @param epoch in which it should: what was meant for an earlier one knows nothing of the members
 *     there are now
 * @param placement who leads and who holds a copy
 * @param learners who else is to be kept equal, without a vote: whoever has just left and may be
 *     wanted back
 */
public record TargetConfiguration(long epoch, Placement<NodeId> placement, List<NodeId> learners) {
  public TargetConfiguration {
    learners =
        learners.stream().filter(node -> !placement.members().contains(node)).sorted().toList();
  }

  /** Members only. */
  public static TargetConfiguration at(long epoch, Placement<NodeId> placement) {
    return new TargetConfiguration(epoch, placement, List.of());
  }
}
