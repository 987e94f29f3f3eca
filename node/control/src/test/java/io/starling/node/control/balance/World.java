package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.load.Demand;
import io.starling.node.load.KeyShares;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A cluster as node 1 sees it: nodes of four cores, and segments that ask for so many each. */
final class World {
  private static final Resources CAPACITY = new Resources(4, 1e9, 1e12, 1e9);

  final TreeMap<Integer, Configuration> configurations = new TreeMap<>();
  final TreeMap<Integer, Double> cores = new TreeMap<>();

  /** What a segment will ask for in an hour, where that is foreseen. */
  final TreeMap<Integer, Double> coresAhead = new TreeMap<>();

  /** The standard deviation of each segment's forecast, as a share of it. */
  double forecastError;

  final TreeMap<Integer, List<Integer>> coAccessed = new TreeMap<>();
  final TreeMap<NodeId, Double> lagMillis = new TreeMap<>();
  final TreeMap<NodeId, NodeLifecycle> leaves = new TreeMap<>();
  final TreeMap<NodeId, Double> p99Millis = new TreeMap<>();
  final List<NodeId> nodes = new ArrayList<>();

  /** Cores that nodes take beside their segments. */
  final TreeMap<NodeId, Double> backgroundCpu = new TreeMap<>();

  /** Disk I/O that a segment causes on each member, now and, if different, in an hour. */
  final TreeMap<Integer, Double> diskIo = new TreeMap<>();

  final TreeMap<Integer, Double> diskIoAhead = new TreeMap<>();

  /** A node without an entry reports no disk I/O, like one of an older release. */
  final TreeMap<NodeId, Double> diskIoCapacity = new TreeMap<>();

  /** Where each node stands; in a zone of its own if nothing is said. */
  final TreeMap<NodeId, String> zones = new TreeMap<>();

  final TreeMap<NodeId, Long> roundTripNanos = new TreeMap<>();
  final TreeMap<NodeId, Integer> majorityMillis = new TreeMap<>();

  /** The risk of every segment, which makes its move urgent. */
  double risk;

  final TreeSet<NodeId> arriving = new TreeSet<>();

  /** Nodes of which no copy equals that of its primary. */
  final TreeSet<NodeId> behind = new TreeSet<>();

  /** Bytes that the entries of each node take beside its copies; a node has room for a billion. */
  double memoryUsed;

  /** Whether nodes make room by themselves. */
  boolean evicts;

  /** Commands a second of each node. */
  float operationsPerSecond;

  /**
   * Event loops of each node; one without an entry reports none. Loop 0 has the background load.
   */
  final TreeMap<NodeId, Integer> loopCounts = new TreeMap<>();

  double compilerCpu;

  /** Nodes whose loop 0 makes requests wait. If there is one, all report their last second. */
  final TreeSet<NodeId> saturated = new TreeSet<>();

  /** The part of a segment's load that node 1 measures for a backup. */
  double backupShare;

  /** Whether the nodes' totals include that part. */
  boolean reportsBackups;

  /** Node 1's cores. */
  double ownCores = CAPACITY.cpu();

  /** What a node takes further work to cost, where that differs from node 1. */
  final TreeMap<NodeId, Float> workPrices = new TreeMap<>();

  KeyShares keyShares = KeyShares.NONE;

  private long version = 1;

  World(int count) {
    for (int i = 1; i <= count; i++) {
      nodes.add(id(i));
    }
  }

  static NodeId id(int low) {
    return new NodeId(0, low);
  }

  static List<NodeId> ids(int... low) {
    return Arrays.stream(low).mapToObj(World::id).toList();
  }

  void place(int segment, long epoch, double ofCores, int primary, int... members) {
    configurations.put(segment, new Configuration(segment, epoch, id(primary), ids(members)));
    cores.put(segment, ofCores);
  }

  private boolean stays(NodeId node) {
    return !leaves.getOrDefault(node, NodeLifecycle.STAYS).isLeaving();
  }

  /** Where everything is, as the placement rule would leave it. */
  SortedMap<Integer, MigrationRequest> structural() {
    TreeMap<Integer, MigrationRequest> all = new TreeMap<>();
    configurations.forEach((segment, known) ->
        all.put(
            segment,
            new MigrationRequest(
                new Placement<>(known.primary(), known.members()), MoveKind.FILL, 1000)));
    return all;
  }

  /** As it is now; each time with news of every node. */
  BalancerInput around() {
    version++;
    NodeId self = id(1);
    return new BalancerInput(
        self,
        nodes.stream()
            .map(node -> new Peer(node, zones.getOrDefault(node, "zone" + node.low()), stays(node)))
            .toList(),
        nodes.stream().map(this::status).toList(),
        own(self),
        new TreeMap<>(configurations),
        equalMembers(),
        !evicts,
        arriving);
  }

  private SortedMap<Integer, List<NodeId>> equalMembers() {
    TreeMap<Integer, List<NodeId>> equal = new TreeMap<>();
    configurations.forEach((segment, known) ->
        equal.put(
            segment,
            known.othersThan(known.primary()).stream()
                .filter(node -> !behind.contains(node))
                .toList()));
    return equal;
  }

  private Resources capacity(NodeId node) {
    return node.equals(id(1))
        ? new Resources(ownCores, CAPACITY.memory(), CAPACITY.disk(), CAPACITY.network())
        : CAPACITY;
  }

  private double used(NodeId node) {
    return configurations.values().stream()
        .mapToDouble(known -> part(known, node) * cores.getOrDefault(known.segment(), 0.0))
        .sum();
  }

  private double part(Configuration known, NodeId node) {
    if (known.primary().equals(node)) {
      return 1;
    }
    return reportsBackups && known.hasMember(node) ? backupShare : 0;
  }

  List<LoopLoad> loops(NodeId node) {
    int count = loopCounts.getOrDefault(node, 0);
    List<LoopLoad> loops = new ArrayList<>();
    for (int loop = 0; loop < count; loop++) {
      double movable = 0;
      for (Configuration known : configurations.values()) {
        if (known.primary().equals(node) && known.segment() % count == loop) {
          movable += cores.getOrDefault(known.segment(), 0.0);
        }
      }
      double busy = movable + (loop == 0 ? backgroundCpu.getOrDefault(node, 0.0) : 0);
      LatestLoad latest =
          saturated.isEmpty()
              ? LatestLoad.NONE
              : new LatestLoad(
                  (float) Math.min(1, busy),
                  (float) movable,
                  loop == 0 && saturated.contains(node));
      loops.add(new LoopLoad((float) Math.min(1, busy), (float) Math.min(1, movable), latest));
    }
    return loops;
  }

  private double usedInAnHour(NodeId node) {
    return configurations.values().stream()
        .mapToDouble(known -> part(known, node) * ahead(known.segment()))
        .sum();
  }

  private double ahead(int segment) {
    return coresAhead.getOrDefault(segment, cores.getOrDefault(segment, 0.0));
  }

  double diskIoOf(NodeId node, boolean ahead) {
    return configurations.values().stream()
        .filter(known -> known.hasMember(node) && diskIoCapacity.containsKey(node))
        .mapToDouble(known -> diskIoOf(known.segment(), ahead))
        .sum();
  }

  private double diskIoOf(int segment, boolean ahead) {
    double now = diskIo.getOrDefault(segment, 0.0);
    return ahead ? diskIoAhead.getOrDefault(segment, now) : now;
  }

  private NodeStatus status(NodeId node) {
    long copies = configurations.values().stream().filter(it -> it.hasMember(node)).count();
    long roles = configurations.values().stream().filter(it -> it.primary().equals(node)).count();
    double bytes = 1000.0 * copies;
    double io = diskIoOf(node, false);
    float moreIo = (float) (diskIoOf(node, true) - io);
    Resources movable = new Resources(used(node), memoryUsed + bytes, bytes, 0, io);
    Resources used =
        new Resources(
            used(node) + backgroundCpu.getOrDefault(node, 0.0) + compilerCpu,
            memoryUsed + bytes,
            bytes,
            0,
            io);
    float price = workPrices.getOrDefault(node, 1f);
    float more = price * (float) (usedInAnHour(node) - used(node));
    return new NodeStatus(
        node,
        new Stamp(1, version),
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, "zone" + node.low()),
            Utilisation.IDLE,
            operationsPerSecond,
            new Holdings(copies * 1000, copies, (int) roles, (int) copies, 0, 0),
            leaves.getOrDefault(node, NodeLifecycle.STAYS),
            new LoadReport(
                    capacity(node).withDiskIo(diskIoCapacity.getOrDefault(node, 0.0)),
                    used,
                    movable,
                    lagMillis.getOrDefault(node, 0.0).floatValue(),
                    p99Millis.getOrDefault(node, 0.0).floatValue(),
                    List.of(new LoadAhead(3600, more, 0, more, 0, moreIo, moreIo)))
                .withOutlook(new LoadOutlook(List.of(), false, false, "", price))
                .withLoops(loops(node)),
            new Reserve(1_000_000, 0),
            MovesReport.NONE,
            new HealthReport(
                0,
                List.of(),
                Ailment.NONE,
                List.of(),
                0,
                false,
                majorityMillis.getOrDefault(node, 0),
                List.of()),
            List.of()));
  }

  private NodeLoad own(NodeId self) {
    List<SegmentLoad> segments = new ArrayList<>();
    configurations.forEach((segment, known) -> {
      if (known.hasMember(self)) {
        boolean leads = known.primary().equals(self);
        Resources nothing =
            new Resources(backupShare * cores.getOrDefault(segment, 0.0), 1000, 1000, 0);
        Resources all = new Resources(cores.getOrDefault(segment, 0.0), 1000, 1000, 0);
        SegmentUse use = use(leads ? all : nothing, nothing, diskIoOf(segment, false));
        List<Integer> together = coAccessed.getOrDefault(segment, List.of());
        Resources then = new Resources(ahead(segment), 1000, 1000, 0);
        SegmentUse ahead = use(leads ? then : nothing, nothing, diskIoOf(segment, true));
        segments.add(
            new SegmentLoad(
                segment, leads, 1, 1000, keyShares, risk, together, use, use, List.of(ahead)));
      }
    });
    return new NodeLoad(
        capacity(self),
        Resources.NONE,
        Resources.NONE,
        0,
        0,
        segments,
        new TreeMap<>(roundTripNanos),
        List.of());
  }

  private static SegmentUse use(Resources here, Resources asBackup, double io) {
    return new SegmentUse(
        new Demand(here.cpu() / 8e-6, 0, 0, 0, 0, 0, 0),
        here.withDiskIo(io),
        asBackup.withDiskIo(io));
  }
}
