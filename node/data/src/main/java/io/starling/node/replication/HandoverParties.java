package io.starling.node.replication;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.List;

/** Tells which nodes a {@link Handover} waits for. */
record HandoverParties(
    ReplicaContext context, Configuration configuration, ProgressTracker followers) {

  /**
   * Those who must hold everything: the next primary, and if the members change, all of them.
   * Members that are absent or lag are left out if the others are a majority. An absent one is left
   * out only if that makes the segment safer: two of five may be dead, with one node to replace
   * them.
   */
  List<NodeId> concerned(Placement<NodeId> wanted) {
    List<NodeId> members = wanted.members();
    if (members.equals(configuration.members())) {
      return List.of(wanted.primary());
    }
    List<NodeId> there =
        members.stream().filter(node -> !configuration.hasMember(node) || isThere(node)).toList();
    boolean safer = there.size() > configuration.members().stream().filter(this::isThere).count();
    List<NodeId> awaited = safer && suffice(there, wanted) ? there : members;
    List<NodeId> prompt = awaited.stream().filter(node -> !lags(node)).toList();
    return suffice(prompt, wanted) ? prompt : awaited;
  }

  private static boolean suffice(List<NodeId> nodes, Placement<NodeId> wanted) {
    return nodes.contains(wanted.primary()) && nodes.size() > wanted.members().size() / 2;
  }

  boolean isThere(NodeId node) {
    return node.equals(context.self()) || context.peers().isReachable(node, context.nanos());
  }

  /**
   * Writers are not throttled for such a member, so it may stay behind for as long as they write.
   */
  boolean lags(NodeId node) {
    FollowerProgress follower = followers.find(node);
    return follower != null
        && !follower.isLearner()
        && !follower.isInSync()
        && context.answersLate(node)
        && isThere(node);
  }
}
