package io.starling.node.recovery;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An order to force a new configuration on a segment that has lost its majority.
 *
 * @param epoch of the configuration to replace
 * @param primary a surviving member, or any surviving node if no member is left
 */
public record Reassignment(int segment, long epoch, NodeId primary) {
  /**
   * The configuration to adopt. Empty if the order is outdated or invalid; in particular, a
   * configuration that can still reach a majority is never replaced.
   *
   * @param removed the nodes that the adopting node durably refuses
   */
  public Optional<Configuration> applyTo(Configuration known, Collection<NodeId> removed) {
    List<NodeId> survivors = survivors(known, removed);
    List<NodeId> members = survivors.isEmpty() ? List.of(primary) : survivors;
    boolean valid =
        known.epoch() == epoch
            && survivors.size() < known.majority()
            && members.contains(primary)
            && !removed.contains(primary);
    return valid ? Optional.of(known.forced(primary, members, removed.size())) : Optional.empty();
  }

  static List<NodeId> survivors(Configuration configuration, Collection<NodeId> removed) {
    return configuration.members().stream().filter(member -> !removed.contains(member)).toList();
  }
}
