package io.starling.node.control.balance;

import io.starling.forecast.capacity.CapacityRule;
import io.starling.forecast.capacity.NodeSpace;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.Site;
import io.starling.forecast.shed.ZoneRule;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.UnderfilledNodes.Share;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.migration.Clients;
import io.starling.node.control.placement.MoveGuard;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that have next to nothing, and what they are to get; and the segments whose
 * copies share a zone without need.
 */
final class Spreading {
  /** Below it a machine counts as nothing at all. */
  private static final double SIZE_MIN = 1e-3;

  /** Soon after that a disk is a sign that its node will fail, and all would leave again. */
  private static final double DISK_MAX = 0.95;

  /** Fixed, because all nodes must compute the same plan for filling a node. */
  private static final Duration FULL_SOON = Duration.ofHours(1);

  private final int replicas;
  private final FillPlans plans;
  private final ZoneRule<NodeId> zoneRule = new ZoneRule<>(NodeId::low);
  private final UnderfilledNodes underfilled = new UnderfilledNodes();
  private final EvenOut evenOut = new EvenOut();
  private final WarmUp warmUp;
  private SegmentCounts counts = new SegmentCounts();

  private SortedMap<Integer, Configuration> counted = new TreeMap<>();
  private Topology topology = Topology.EMPTY;

  /** The segments led by this node that have two copies in one zone. */
  private List<Configuration> crowded = List.of();

  private SortedSet<NodeId> toFill = Collections.emptySortedSet();
  private SortedSet<NodeId> far = Collections.emptySortedSet();
  private boolean waits;

  Spreading(SpreadSettings settings) {
    this.replicas = settings.replicas();
    this.warmUp = new WarmUp(settings.warmUp(), replicas);
    FillPlans shared = settings.sharedPlans();
    this.plans = shared == null ? new FillPlans() : shared;
  }

  /**
   * What a node can do and what it bears.
   *
   * @param load without what is only counted
   */
  record Strength(ResourceVector capacity, ResourceVector load, boolean hasShed) {
    double size() {
      return Math.max(SIZE_MIN, capacity.cpu());
    }

    static double size(NodeReport report) {
      return Math.max(SIZE_MIN, report.load().capacity().cpu());
    }

    double utilisation() {
      return load.rateUtilisation(capacity);
    }

    boolean hasRoom() {
      return MoveGuard.roomAt(load.memory(), capacity.memory()) > 0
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

  /** Takes the state of the cluster for the next calls of {@link #steps} and {@link #apart}. */
  @SuppressWarnings("ReferenceEquality") // An equal snapshot is merely counted again.
  void observe(BalancerInput around, Topology current, long nowNanos) {
    warmUp.observe(around.statuses(), around.configurations().size(), nowNanos);
    counts = plans.counts(around.configurations());
    if (counted != around.configurations() || topology != current) {
      if (evenOut.isPending() && !counted.equals(around.configurations())) {
        evenOut.moving(nowNanos);
      }
      counted = around.configurations();
      topology = current;
      evenOut.observe(
          topology.nodes().containsAll(counts.holders()) ? counts.holders().size() : 0, nowNanos);

      crowded = counts.led(around.self()).stream().filter(topology::sharesZone).toList();
    }
  }

  void observeHealth(BalancerInput around) {
    for (NodeStatus status : around.statuses()) {
      if (status.report().leave().isForHealth()) {
        underfilled.ails(status.nodeId());
        warmUp.ails(status.nodeId());
      }
    }
  }

  /**
   * The moves that fill underfilled nodes, including those of other primaries.
   *
   * @param refusedBy the nodes that declined a segment
   */
  SortedMap<Integer, Placement<NodeId>> steps(
      BalancerInput around,
      ReportedCluster loads,
      IntFunction<List<NodeId>> refusedBy,
      long nowNanos) {
    SortedMap<Integer, Placement<NodeId>> steps = findSteps(around, loads, refusedBy, nowNanos);
    TreeMap<NodeId, Integer> roles = new TreeMap<>();
    steps.forEach((segment, to) -> {
      Configuration from = Objects.requireNonNull(around.configurations().get(segment));
      if (from.primary().equals(around.self()) && !to.primary().equals(around.self())) {
        roles.merge(to.primary(), 1, Integer::sum);
      }
    });
    warmUp.planned(roles);
    return steps;
  }

  private SortedMap<Integer, Placement<NodeId>> findSteps(
      BalancerInput around,
      ReportedCluster loads,
      IntFunction<List<NodeId>> refusedBy,
      long nowNanos) {
    far.stream().filter(node -> !loads.far.contains(node)).forEach(underfilled::wasFar);
    far = loads.far;
    toFill = nodesToFill(around, loads, nowNanos);
    waits = toFill.isEmpty() ? underfilled.isFilling() : grows(around);
    if (toFill.isEmpty() || waits) {
      return waits || !evenOut.isPending()
          ? new TreeMap<>()
          : withoutRefused(evenOut(around, loads, nowNanos), around, refusedBy);
    }
    SortedMap<Integer, Configuration> present = around.configurations();
    SortedMap<Integer, Placement<NodeId>> steps = plan(around, loads);
    if (steps.entrySet().stream()
        .anyMatch(step ->
            !step.getValue()
                .members()
                .equals(Objects.requireNonNull(present.get(step.getKey())).members()))) {
      evenOut.filling(nowNanos);
    }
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
    // A node whose remaining steps were refused is not filled yet: they may be retried.
    return withoutRefused(steps, around, refusedBy);
  }

  private static SortedMap<Integer, Placement<NodeId>> withoutRefused(
      SortedMap<Integer, Placement<NodeId>> steps,
      BalancerInput around,
      IntFunction<List<NodeId>> refusedBy) {
    SortedMap<Integer, Configuration> present = around.configurations();
    steps
        .entrySet()
        .removeIf(step ->
            refusedBy.apply(step.getKey()).stream()
                .anyMatch(node -> brings(step.getValue(), present.get(step.getKey()), node)));
    return steps;
  }

  /** The moves that end a fill, if no node has much load and its copies are uneven. */
  private SortedMap<Integer, Placement<NodeId>> evenOut(
      BalancerInput around, ReportedCluster loads, long nowNanos) {
    List<NodeReport> reports = around.statuses().stream().map(NodeStatus::report).toList();
    boolean hasClients =
        reports.stream().mapToDouble(NodeReport::operationsPerSecond).sum() >= Clients.COMMANDS_MIN;
    if (hasClients
        && IntStream.range(0, around.peers().size())
            .anyMatch(peer -> loads.strength(peer).utilisation() > UnderfilledNodes.IDLE)) {
      evenOut.postpone(nowNanos);
      return new TreeMap<>();
    }
    if (reports.stream().anyMatch(report -> report.moves().underWay() > 0)) {
      evenOut.moving(nowNanos);
    }
    return evenOut
        .takePass(around.configurations(), nowNanos)
        .map(basis -> pass(basis, around, loads))
        .orElseGet(TreeMap::new);
  }

  private SortedMap<Integer, Placement<NodeId>> pass(
      SortedMap<Integer, Configuration> basis, BalancerInput around, ReportedCluster loads) {
    TreeMap<NodeId, Integer> rolesMax = new TreeMap<>();
    around.peers().stream()
        .filter(peer -> peer.stays() && !loads.report(peer.id()).load().outlook().hasShed())
        .forEach(peer -> rolesMax.put(peer.id(), warmUp.rolesMax(peer.id())));
    FillPlans.Input input =
        new FillPlans.Input(
            replicas,
            sites(around, loads, fillingFirst(around)),
            backupsOnly(around, loads),
            rolesMax);
    if (plans.isEven(basis, input)) {
      evenOut.end();
      return new TreeMap<>();
    }
    SortedMap<Integer, Placement<NodeId>> steps = plans.steps(basis, input);
    steps
        .keySet()
        .removeIf(
            segment -> !Objects.equals(basis.get(segment), around.configurations().get(segment)));
    return steps;
  }

  private static List<NodeId> backupsOnly(BalancerInput around, ReportedCluster loads) {
    return around.peers().stream()
        .filter(peer -> around.isBackupOnly(peer) || loads.far.contains(peer.id()))
        .map(Peer::id)
        .toList();
  }

  /**
   * Roles travel with copies, which saves a handover each. So a node that may not have all of its
   * roles yet first gets the copies that come without one. Only when it has those do the others
   * stop waiting for their roles.
   */
  private SortedMap<Integer, Placement<NodeId>> plan(BalancerInput around, ReportedCluster loads) {
    SortedMap<Integer, Configuration> present = around.configurations();
    SortedMap<NodeId, Site> sites = sites(around, loads, fillingFirst(around));
    List<NodeId> backupsOnly = backupsOnly(around, loads);
    TreeMap<NodeId, Integer> finalRoles = new TreeMap<>();
    TreeMap<NodeId, Integer> rolesNow = new TreeMap<>();
    TreeMap<NodeId, Integer> rolesLeft = new TreeMap<>();
    for (NodeId node : toFill) {
      // A node that sheds load while it is filled would get the same roles back.
      boolean sheds = loads.report(node).load().outlook().hasShed();
      int allowed = sheds ? 0 : warmUp.rolesMax(node);
      finalRoles.put(node, sheds ? 0 : Integer.MAX_VALUE);
      rolesNow.put(node, allowed);
      rolesLeft.put(node, allowed - counts.roles(node));
    }
    SortedMap<Integer, Placement<NodeId>> steps =
        plans.steps(present, new FillPlans.Input(replicas, sites, backupsOnly, finalRoles));
    if (rolesNow.equals(finalRoles)) {
      return steps;
    }
    steps
        .entrySet()
        .removeIf(step -> {
          NodeId leader = step.getValue().primary();
          return !leader.equals(Objects.requireNonNull(present.get(step.getKey())).primary())
              && rolesLeft.merge(leader, -1, Integer::sum) < 0;
        });
    return steps.isEmpty()
        ? plans.steps(present, new FillPlans.Input(replicas, sites, backupsOnly, rolesNow))
        : steps;
  }

  /** The nodes that get no copies by count, because they forecast to be full soon. */
  private static List<NodeId> fillingFirst(BalancerInput around) {
    TreeMap<NodeId, NodeSpace> nodes = new TreeMap<>();
    for (NodeStatus status : around.statuses()) {
      NodeReport report = status.report();
      if (!report.leave().isLeaving() && !report.load().growth().equals(GrowthReport.NONE)) {
        nodes.put(status.nodeId(), GossipedGrowth.of(report.load(), around.memoryCounts()));
      }
    }
    return CapacityRule.fillingFirst(nodes, FULL_SOON);
  }

  private static SortedMap<NodeId, Site> sites(
      BalancerInput around, ReportedCluster loads, List<NodeId> filling) {
    TreeMap<NodeId, Site> sites = new TreeMap<>();
    for (Peer peer : around.peers()) {
      if (peer.stays() || around.isBackupOnly(peer)) {
        Strength own = loads.strength(loads.topology.indexOf(peer.id()));
        boolean takes = takesCopies(peer, around) && own.hasRoom() && !filling.contains(peer.id());
        sites.put(peer.id(), new Site(peer.zone(), own.size(), takes));
      }
    }
    return sites;
  }

  private static boolean takesCopies(Peer peer, BalancerInput around) {
    return peer.stays() || around.yields(peer.id());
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
      ReportedCluster loads,
      IntPredicate mayMove,
      IntFunction<List<NodeId>> refusedBy) {

    if (crowded.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<NodeId, Site> sites = sites(around, loads, List.of());
    if (sites.values().stream().map(Site::zone).distinct().count() < 2) {
      return Optional.empty();
    }
    for (Configuration known : crowded) {
      int segment = known.segment();
      if (mayMove.test(segment)) {
        Optional<Placement<NodeId>> better =
            zoneRule.step(
                segment,
                new Placement<>(known.primary(), known.members()),
                sites,
                counts::copies,
                refusedBy.apply(segment));
        if (better.isPresent()) {
          evenOut.filling(loads.nowNanos);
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
    int staying = 0;
    for (Peer peer : around.peers()) {
      if (takesCopies(peer, around) && ++staying >= replicas) {
        return false;
      }
    }
    return true;
  }

  /** Whether there are segments that lack members though there are nodes for them. */
  private boolean grows(BalancerInput around) {
    return !hasTooFewNodes(around) && counts.membersMin() < replicas;
  }

  boolean isFilling(NodeId node) {
    return underfilled.isFilling(node);
  }

  /** Whether a node is to be filled, but gets nothing while it is busier than the others. */
  boolean isPaused(NodeId node) {
    return isFilling(node) && !toFill.contains(node);
  }

  /**
   * Whether some node is to be filled once all segments have their members, or it is warm or less
   * busy.
   */
  boolean waits() {
    return waits;
  }

  private static boolean brings(Placement<NodeId> to, @Nullable Configuration from, NodeId node) {
    boolean held = from != null && from.members().contains(node);
    boolean led = from != null && from.primary().equals(node);
    return (to.members().contains(node) && !held) || (to.primary().equals(node) && !led);
  }

  private SortedSet<NodeId> nodesToFill(
      BalancerInput around, ReportedCluster loads, long nowNanos) {
    List<Peer> peers = around.peers();
    double size = 0;
    for (int i = 0; i < peers.size(); i++) {
      size += peers.get(i).stays() ? Strength.size(loads.report(i)) : 0;
    }
    boolean candidates = underfilled.isFilling();
    for (int i = 0; i < peers.size() && !candidates; i++) {
      NodeReport report = loads.report(i);
      candidates =
          peers.get(i).stays()
              && !report.load().outlook().hasShed()
              && share(
                      peers.get(i).id(),
                      loads,
                      Strength.size(report) / size,
                      0,
                      /* hasShed= */ false)
                  .isSmall();
    }
    if (!candidates) {
      return Collections.emptySortedSet();
    }
    Map<NodeId, Share> shares = LinkedHashMap.newLinkedHashMap(peers.size());
    for (int i = 0; i < peers.size(); i++) {
      Peer peer = peers.get(i);
      if (peer.stays()) {
        Strength strength = loads.strength(i);
        // A cold process pays several times as much for a request, which must not end its fill.
        boolean cold = underfilled.isFilling(peer.id()) && warmUp.isWarming(peer.id());
        double utilisation = cold ? 0 : strength.utilisation();
        shares.put(
            peer.id(),
            share(peer.id(), loads, strength.size() / size, utilisation, strength.hasShed()));
      }
    }
    return underfilled.observe(shares, nowNanos);
  }

  private Share share(
      NodeId node, ReportedCluster loads, double fair, double utilisation, boolean hasShed) {
    int segments = counted.size();

    return new Share(
        counts.copies(node) / Math.max(1, Math.min(segments, fair * counts.totalCopies())),
        loads.far.contains(node) ? 1 : counts.roles(node) / Math.max(1, fair * segments),
        utilisation,
        hasShed);
  }
}
