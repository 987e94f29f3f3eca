package io.starling.chaos.evaluation.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Levels equal nodes by the steady load of their segments, with few moves. It does not use the
 * balancer, so that all versions of its rules start from the same placement.
 */
final class StartingPlacement {
  /** Of the mean load; about where a balancer stops. */
  private static final double LEVEL = 1.04;

  private final Cluster cluster;
  private final double[] cores;

  /**
   * @param gain the fall of the sum of the squared loads
   */
  private record Step(Configuration next, double gain) {}

  private StartingPlacement(Cluster cluster) {
    this.cluster = cluster;
    this.cores = new double[cluster.nodes().size()];
    for (ModelSegment segment : cluster.segments()) {
      for (NodeId member : segment.configuration.members()) {
        cores[ModelNode.indexOf(member)] += segment.minuteCores * segment.shareOf(member);
      }
    }
  }

  static void level(Cluster cluster) {
    int stepsLeft = InitialPlacement.REPLICAS * cluster.segments().size();
    while (stepsLeft > 0 && new StartingPlacement(cluster).step()) {
      stepsLeft--;
    }
  }

  /** Makes the best move of the busiest node that has one; false if none has. */
  private boolean step() {
    double mean = cluster.nodes().stream().mapToDouble(node -> cores(node.id)).average().orElse(0);
    List<ModelNode> busy =
        cluster.nodes().stream()
            .filter(node -> cores(node.id) > LEVEL * mean)
            .sorted(Comparator.comparingDouble(node -> -cores(node.id)))
            .toList();
    for (ModelNode source : busy) {
      Step best = bestStep(source);
      if (best != null) {
        cluster.adopt(best.next());
        source.hasShed = true;
        return true;
      }
    }
    return false;
  }

  private @Nullable Step bestStep(ModelNode source) {
    Step best = null;
    for (ModelSegment segment : source.held) {
      for (ModelNode target : cluster.nodes()) {
        Step step = step(segment, source.id, target);
        if (step != null && step.gain() > (best == null ? 0 : best.gain())) {
          best = step;
        }
      }
    }
    return best;
  }

  /** The role to a member, or the copy to a node whose zone has no other; null if neither. */
  private @Nullable Step step(ModelSegment segment, NodeId source, ModelNode target) {
    Configuration now = segment.configuration;
    List<NodeId> members = new ArrayList<>(now.members());
    double share = segment.shareOf(source);
    if (now.hasMember(target.id)) {
      share -= segment.shareOf(target.id);
    } else {
      members.remove(source);
      if (members.stream().anyMatch(member -> cluster.node(member).zone.equals(target.zone))) {
        return null;
      }
      members.add(target.id);
    }
    double load = share * segment.minuteCores;
    return load <= 0
        ? null
        : new Step(
            now.withMembers(segment.isLedBy(source) ? target.id : now.primary(), members),
            load * (cores(source) - cores(target.id) - load));
  }

  private double cores(NodeId node) {
    return cores[ModelNode.indexOf(node)];
  }
}
