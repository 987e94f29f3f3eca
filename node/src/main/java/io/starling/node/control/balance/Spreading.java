package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.Site;
import io.starling.forecast.shed.SpreadRule;
import io.starling.forecast.shed.ZoneRule;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.balance.UnderfilledNodes.Share;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that have next to nothing, and what they are to get; and the segments whose
 * copies share a zone without need.
 */
final class Spreading {
  /** Below it a machine counts as nothing at all. */
  private static final double SIZE_MIN = 1e-3;

  private static final double MEMORY_MAX = 0.9;

  /** Soon after that a disk is a sign that its node will fail, and all would leave again. */
  private static final double DISK_MAX = 0.95;

  private final int replicas;
  private final SpreadRule<NodeId> rule;
  private final ZoneRule<NodeId> zoneRule = new ZoneRule<>(NodeId::low);
  private final UnderfilledNodes underfilled = new UnderfilledNodes();
  private final WarmUp warmUp;
  private boolean waits;

  Spreading(SpreadSettings settings) {
    this.replicas = settings.replicas();
    this.warmUp = new WarmUp(settings.warmUp());
    this.rule = new SpreadRule<>(replicas, NodeId::low);
  }

  /**
   * What a node can do and what it bears.
   *
   * @param load without what is only counted
   */
  record Strength(ResourceVector capacity, ResourceVector load) {
    double size() {
      return Math.max(SIZE_MIN, capacity.cpu());
    }

    double utilisation() {
      return Math.max(share(load.cpu(), capacity.cpu()), share(load.network(), capacity.network()));
    }

    boolean hasRoom() {
      return share(load.memory(), capacity.memory()) < MEMORY_MAX
          && (isLimited() || share(load.disk(), capacity.disk()) < DISK_MAX);
    }

    /** Others have put more on the same disk than an operator lets copies take. */
    private boolean isLimited() {
      return load.disk() > capacity.disk();
    }

    private static double share(double used, double all) {
      return all > 0 ? used / all : 0;
    }
  }

  /**
   * What segments should go elsewhere, those of other primaries included.
   *
   * @param strength of the nodes that are there
   * @param refusedBy the nodes that would not have a segment
   */
  SortedMap<Integer, Placement<NodeId>> steps(
      BalancerInput around,
      Function<NodeId, Strength> strength,
      IntFunction<List<NodeId>> refusedBy,
      long nowNanos) {
    warmUp.observe(around.statuses(), around.configurations().size(), nowNanos);
    SortedMap<NodeId, Site> sites = sites(around, strength);
    TreeMap<NodeId, Double> utilisations = new TreeMap<>();
    sites.keySet().forEach(node -> utilisations.put(node, strength.apply(node).utilisation()));
    SortedMap<Integer, Placement<NodeId>> present = present(around);
    SortedSet<NodeId> toFill = underfilled.observe(shares(present, sites, utilisations), nowNanos);
    waits = !toFill.isEmpty() && grows(present, sites.size());
    if (toFill.isEmpty() || waits) {
      return new TreeMap<>();
    }
    SortedMap<Integer, Placement<NodeId>> steps =
        rule.steps(present, sites, toFill, warmUp::rolesMax);
    steps
        .entrySet()
        .removeIf(
            step ->
                refusedBy.apply(step.getKey()).stream()
                    .anyMatch(node -> brings(step.getValue(), present.get(step.getKey()), node)));
    for (NodeId node : toFill) {
      if (steps.entrySet().stream()
          .anyMatch(step -> brings(step.getValue(), present.get(step.getKey()), node))) {
        continue;
      }
      if (warmUp.isWarming(node)) {
        waits = true;
      } else {
        underfilled.filled(node, nowNanos);
      }
    }
    return steps;
  }

  private static SortedMap<NodeId, Site> sites(
      BalancerInput around, Function<NodeId, Strength> strength) {
    TreeMap<NodeId, Site> sites = new TreeMap<>();
    for (Peer peer : around.peers()) {
      if (peer.stays()) {
        Strength own = strength.apply(peer.id());
        sites.put(peer.id(), new Site(peer.zone(), own.size(), own.hasRoom()));
      }
    }
    return sites;
  }

  private static SortedMap<Integer, Placement<NodeId>> present(BalancerInput around) {
    TreeMap<Integer, Placement<NodeId>> present = new TreeMap<>();
    for (Configuration known : around.configurations().values()) {
      present.put(known.segment(), new Placement<>(known.primary(), known.members()));
    }
    return present;
  }

  /**
   * A segment of this node whose copies share a zone though another zone has room, and where it is
   * better off; empty if there is none.
   *
   * @param mayMove which segments may go elsewhere now
   * @param refusedBy the nodes that would not have a segment
   */
  Optional<Step> apart(
      BalancerInput around,
      Function<NodeId, Strength> strength,
      IntPredicate mayMove,
      IntFunction<List<NodeId>> refusedBy) {
    SortedMap<NodeId, Site> sites = sites(around, strength);
    if (sites.values().stream().map(Site::zone).distinct().count() < 2) {
      return Optional.empty();
    }
    TreeMap<NodeId, Integer> copies = new TreeMap<>();
    around
        .configurations()
        .values()
        .forEach(known -> known.members().forEach(it -> copies.merge(it, 1, Integer::sum)));
    for (Configuration known : around.configurations().values()) {
      int segment = known.segment();
      if (known.primary().equals(around.self()) && mayMove.test(segment)) {
        Optional<Placement<NodeId>> better =
            zoneRule.step(
                segment,
                new Placement<>(known.primary(), known.members()),
                sites,
                node -> copies.getOrDefault(node, 0),
                refusedBy.apply(segment));
        if (better.isPresent()) {
          return Optional.of(new Step(known, better.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** From where a segment is to where it is better off. */
  record Step(Configuration from, Placement<NodeId> to) {}

  /**
   * Whether there are fewer nodes than a segment should have members. Then each has an odd number
   * of them, and to part the segments would only have more of them depend on a single node.
   */
  boolean hasTooFewNodes(BalancerInput around) {
    return around.peers().stream().filter(Peer::stays).count() < replicas;
  }

  /** Whether there are segments that lack members though there are nodes for them. */
  private boolean grows(SortedMap<Integer, Placement<NodeId>> present, int nodes) {
    return nodes >= replicas
        && present.values().stream().anyMatch(each -> each.members().size() < replicas);
  }

  /** Whether some node is to be filled once all segments have their members, or it is warm. */
  boolean waits() {
    return waits;
  }

  private static boolean brings(
      Placement<NodeId> to, @Nullable Placement<NodeId> from, NodeId node) {
    boolean held = from != null && from.members().contains(node);
    boolean led = from != null && from.primary().equals(node);
    return (to.members().contains(node) && !held) || (to.primary().equals(node) && !led);
  }

  private static SortedMap<NodeId, Share> shares(
      SortedMap<Integer, Placement<NodeId>> present,
      SortedMap<NodeId, Site> sites,
      SortedMap<NodeId, Double> utilisations) {
    TreeMap<NodeId, Integer> copies = new TreeMap<>();
    TreeMap<NodeId, Integer> roles = new TreeMap<>();
    double all = 0;
    for (Placement<NodeId> placement : present.values()) {
      placement.members().forEach(member -> copies.merge(member, 1, Integer::sum));
      roles.merge(placement.primary(), 1, Integer::sum);
      all += placement.members().size();
    }
    double size = sites.values().stream().mapToDouble(Site::size).sum();
    TreeMap<NodeId, Share> shares = new TreeMap<>();
    for (NodeId node : sites.keySet()) {
      double fair = sites.get(node).size() / size;
      shares.put(
          node,
          new Share(
              copies.getOrDefault(node, 0) / Math.max(1, Math.min(present.size(), fair * all)),
              roles.getOrDefault(node, 0) / Math.max(1, fair * present.size()),
              utilisations.getOrDefault(node, 0.0)));
    }
    return shares;
  }
}
