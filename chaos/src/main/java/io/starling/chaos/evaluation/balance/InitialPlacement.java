package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Rendezvous;
import io.starling.gossip.status.Resources;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Builds a cluster with three copies of each segment in three zones, ignoring load. */
final class InitialPlacement {
  static final int REPLICAS = 3;
  private static final double MEAN_UTILISATION = 0.5;
  private static final double BYTES_PER_CORE = 4e9;

  private final SplittableRandom random;
  private final List<ModelNode> nodes = new ArrayList<>();

  InitialPlacement(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Spreads the names of nodes over all 64-bit numbers. */
  static long hash(int node) {
    long z = (node + 1) * 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    return z ^ (z >>> 31);
  }

  InitialPlacement node(int cores, String zone) {
    Resources capacity =
        new Resources(cores, cores * BYTES_PER_CORE, cores * 5 * BYTES_PER_CORE, cores * 3e8);
    nodes.add(new ModelNode(nodes.size(), zone, capacity));
    return this;
  }

  /** Nodes of 4, 8 and 16 cores in random order. */
  InitialPlacement nodes(int count, int zones) {
    int[] sizes = {4, 8, 8, 16};
    for (int i = 0; i < count; i++) {
      node(sizes[random.nextInt(sizes.length)], "z" + i % zones);
    }
    return this;
  }

  /** A node that comes later. */
  InitialPlacement laterNode(int cores, String zone) {
    node(cores, zone);
    nodes.getLast().present = false;
    nodes.getLast().accepts = false;
    return this;
  }

  /** Segments that take one core each at rest, and together so much of the memory. */
  Cluster cluster(int count, double fill) {
    double meanBytes = fill * BYTES_PER_CORE * cores() / REPLICAS / count;
    List<ModelSegment> segments = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      segments.add(new ModelSegment(i, 1, bytes(meanBytes), 0, members(i)));
    }
    return new Cluster(nodes, segments);
  }

  private double cores() {
    return nodes.stream()
        .filter(node -> node.present)
        .mapToDouble(node -> node.capacity.cpu())
        .sum();
  }

  private double bytes(double mean) {
    return mean * (0.5 + random.nextDouble());
  }

  /** Segments with such shares of the load. */
  Cluster cluster(Popularity popularity) {
    double backups = 1 + (REPLICAS - 1) * 0.25;
    double cores = cores();
    double spent = MEAN_UTILISATION * cores / backups;
    double meanBytes = 0.15 * BYTES_PER_CORE * cores / REPLICAS / popularity.segments();
    List<ModelSegment> segments = new ArrayList<>();
    for (int i = 0; i < popularity.segments(); i++) {
      segments.add(
          new ModelSegment(
              i,
              spent * popularity.share(i),
              bytes(meanBytes),
              popularity.hottestKeyShare(i),
              members(i)));
    }
    return new Cluster(nodes, segments);
  }

  private List<NodeId> members(int segment) {
    List<NodeId> present =
        nodes.stream().filter(node -> node.present).map(node -> node.id).toList();
    List<NodeId> ranked = Rendezvous.ranked(segment, present, NodeId::low);
    List<NodeId> members = new ArrayList<>();
    TreeSet<String> zones = new TreeSet<>();
    for (NodeId node : ranked) {
      if (members.size() < REPLICAS && zones.add(nodes.get(ModelNode.indexOf(node)).zone)) {
        members.add(node);
      }
    }
    return members;
  }
}
