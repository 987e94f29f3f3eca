package io.starling.chaos.evaluation.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Places segments evenly by their steady load, the busiest first, each copy in another zone. It
 * does not use the balancer, so that all versions of its rules start from the same placement.
 */
final class EvenPlacement {
  private final List<ModelNode> nodes;
  private final double[] cores;
  private final int[] roles;
  private final int[] backups;
  private final int rolesMax;

  private EvenPlacement(Cluster cluster) {
    this.nodes = cluster.nodes();
    this.cores = new double[nodes.size()];
    this.roles = new int[nodes.size()];
    this.backups = new int[nodes.size()];
    this.rolesMax = Math.ceilDiv(cluster.segments().size(), nodes.size());
  }

  /** The nodes must be equal. */
  static void apply(Cluster cluster) {
    EvenPlacement placement = new EvenPlacement(cluster);
    cluster.segments().stream()
        .sorted(Comparator.<ModelSegment>comparingDouble(each -> each.minuteCores).reversed())
        .forEach(segment -> cluster.adopt(placement.place(segment)));
  }

  private Configuration place(ModelSegment segment) {
    List<ModelNode> members = new ArrayList<>();
    add(members, segment.minuteCores, roles, rolesMax);
    int copies = segment.configuration.members().size();
    while (members.size() < copies) {
      double load = ModelSegment.BACKUP_SHARE * segment.minuteCores;
      add(members, load, backups, (copies - 1) * rolesMax);
    }
    List<NodeId> ids = members.stream().map(node -> node.id).toList();
    return new Configuration(segment.number, 1, ids.getFirst(), ids);
  }

  /** Adds the idlest node of a further zone, if possible one that is below its share by count. */
  private void add(List<ModelNode> members, double load, int[] counts, int countMax) {
    ModelNode idlest =
        nodes.stream()
            .filter(node -> members.stream().noneMatch(member -> member.zone.equals(node.zone)))
            .min(
                Comparator.comparing((ModelNode node) -> counts[indexOf(node)] >= countMax)
                    .thenComparingDouble(node -> cores[indexOf(node)]))
            .orElseThrow();
    members.add(idlest);
    cores[indexOf(idlest)] += load;
    counts[indexOf(idlest)]++;
  }

  private static int indexOf(ModelNode node) {
    return ModelNode.indexOf(node.id);
  }
}
