package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.node.control.balance.DecisionLog.Entry;
import io.starling.node.control.capacity.GrowthMonitor;
import io.starling.node.control.capacity.SpaceSample;
import io.starling.node.control.capacity.SpaceSample.Copy;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.node.control.outlook.SegmentForecast;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.Demand;
import io.starling.node.load.KeyShares;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Six nodes with real balancers and growth monitors, and 30 segments of three copies, in virtual
 * time. Reports are up to a second old. Copies share the bandwidth of their sender and their
 * receiver.
 */
final class FillingCluster {
  static final int SEGMENTS = 30;
  private static final int NODES = 6;
  private static final int SWITCH_SECONDS = 3;

  /** Bytes per second, by segment. */
  final double[] rates = new double[SEGMENTS];

  final TreeMap<Integer, Configuration> configurations = new TreeMap<>();
  final int[] copies = new int[SEGMENTS];
  boolean dropsRequests;
  double refusedBytes;

  int firstCopySecond = -1;

  private final long limit;
  private final double bandwidth;
  private final boolean predictive;
  private final double[] sizes = new double[SEGMENTS];
  private final TreeMap<NodeId, Balancer> balancers = new TreeMap<>();
  private final TreeMap<NodeId, GrowthMonitor> monitors = new TreeMap<>();
  private final TreeMap<NodeId, NodeStatus> statuses = new TreeMap<>();
  private final TreeMap<Integer, Sending> transfers = new TreeMap<>();
  private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
  private int second;

  private static final class Sending {
    final Configuration from;
    final MigrationRequest request;
    final NodeId to;
    final int startSecond;
    double sent;
    int switching;

    Sending(Configuration from, MigrationRequest request, NodeId to, int startSecond) {
      this.from = from;
      this.request = request;
      this.to = to;
      this.startSecond = startSecond;
    }
  }

  FillingCluster(Policy policy, long limit, boolean predictive) {
    this.limit = limit;
    this.bandwidth = policy.bandwidthBytesPerSecond();
    this.predictive = predictive;
    List<Duration> horizons =
        new ForecasterSettings(Duration.ofHours(predictive ? 1 : 0), Duration.ofMinutes(15))
            .decided();
    for (int i = 1; i <= NODES; i++) {
      NodeId id = World.id(i);
      balancers.put(
          id,
          new Balancer(
              id,
              SpreadSettings.of(3),
              policy,
              horizons,
              (to, message) -> messages.add(() -> deliver(id, to, message))));
      monitors.put(id, new GrowthMonitor(new LoadHistoryStore()));
    }
    for (int segment = 0; segment < SEGMENTS; segment++) {
      int primary = 1 + segment % NODES;
      int backup = 1 + (primary + segment / NODES % (NODES - 1)) % NODES;
      int other = 1 + (primary + (segment / NODES + 2) % (NODES - 1)) % NODES;
      configurations.put(
          segment,
          new Configuration(
              segment,
              1,
              World.id(primary),
              World.ids(IntStream.of(primary, backup, other).sorted().toArray())));
    }
  }

  /** Fills all nodes to the same share, with the segments that do not grow. */
  void preload(double share) {
    Arrays.setAll(sizes, segment -> rates[segment] > 0 ? 0 : 1);
    for (int round = 0; round < 200; round++) {
      for (NodeId node : balancers.keySet()) {
        double factor = share * limit / used(node);
        held(node).forEach(segment -> sizes[segment] *= factor);
      }
    }
  }

  Balancer balancer(int node) {
    return balancers.get(World.id(node));
  }

  List<Entry> decisions() {
    return balancers.values().stream().flatMap(each -> each.log().entries().stream()).toList();
  }

  List<Integer> held(NodeId node) {
    return configurations.values().stream()
        .filter(each -> each.hasMember(node))
        .map(Configuration::segment)
        .toList();
  }

  FillingCluster run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second++;
      write();
      while (!messages.isEmpty()) {
        messages.remove().run();
      }
      SortedMap<Integer, MigrationRequest> structural = structural();
      balancers.forEach((node, balancer) -> {
        statuses.put(node, measure(node));
        balancer.decide(input(node), structural, nanos(), millis());
      });
      balancers.forEach((node, balancer) ->
          balancer
              .wanted(structural())
              .forEach((segment, request) -> start(node, configurations.get(segment), request)));
      List.copyOf(transfers.values()).forEach(this::advance);
    }
    return this;
  }

  /** A primary refuses at its limit, and a backup an eighth above it. */
  private void write() {
    configurations.forEach((segment, known) -> {
      if (rates[segment] > 0
          && known.members().stream()
              .anyMatch(node -> used(node) > limit * (node.equals(known.primary()) ? 1 : 1.125))) {
        refusedBytes += rates[segment];

      } else {
        sizes[segment] += rates[segment];
      }
    });
  }

  private void deliver(NodeId from, NodeId to, MigrationMessage message) {
    if (message instanceof ShedWanted request && !dropsRequests) {
      balancers.get(to).asked(from, request, input(to), nanos(), millis());
    } else if (message instanceof Moved moved) {
      balancers.get(to).moved(moved, millis());
    }
  }

  private void start(NodeId node, Configuration known, MigrationRequest request) {
    if (request.kind() == MoveKind.FILL
        || !known.primary().equals(node)
        || transfers.containsKey(known.segment())) {
      return;
    }
    NodeId to =
        request.placement().members().stream()
            .filter(each -> !known.hasMember(each))
            .findFirst()
            .orElse(null);
    if (to == null) {
      adopt(known, request);
    } else if (transfers.values().stream()
        .noneMatch(each -> each.to.equals(to) && !each.from.primary().equals(node))) {
      transfers.put(known.segment(), new Sending(known, request, to, second));
      firstCopySecond = firstCopySecond < 0 ? second : firstCopySecond;
    }
  }

  private void advance(Sending copy) {
    int segment = copy.from.segment();
    copy.sent += bandwidth / Math.max(sharing(copy.from.primary()), sharing(copy.to));
    // The scan meets half of the entries that are written during it.
    if (copy.switching > 0 || copy.sent >= (copy.request.bytes() + sizes[segment]) / 2) {
      copy.switching++;
    }
    if (copy.switching > SWITCH_SECONDS) {
      transfers.remove(segment);
      copies[segment]++;
      balancers
          .get(copy.from.primary())
          .happened(
              new Arrived(
                  new MoveView(copy.from, copy.request, List.of(copy.to), true, 1, ""),
                  (second - copy.startSecond) * 1_000_000_000L),
              nanos(),
              millis());
      adopt(copy.from, copy.request);
    }
  }

  private long sharing(NodeId node) {
    return transfers.values().stream()
        .filter(each -> each.to.equals(node) || each.from.primary().equals(node))
        .count();
  }

  private void adopt(Configuration former, MigrationRequest request) {
    Configuration next =
        former.withMembers(request.placement().primary(), request.placement().members());
    configurations.put(next.segment(), next);
    balancers.forEach((node, balancer) -> {
      if (former.hasMember(node) || next.hasMember(node)) {
        balancer.adopted(former, next, nanos(), millis());
      }
    });
  }

  private SortedMap<Integer, MigrationRequest> structural() {
    TreeMap<Integer, MigrationRequest> all = new TreeMap<>();
    configurations.forEach((segment, known) ->
        all.put(
            segment,
            new MigrationRequest(
                new Placement<>(known.primary(), known.members()), MoveKind.FILL, 0)));
    return all;
  }

  private NodeStatus measure(NodeId node) {
    List<Integer> held = held(node);
    long used = (long) used(node);
    long inbound =
        transfers.values().stream()
            .filter(each -> each.to.equals(node))
            .mapToLong(each -> each.request.bytes())
            .sum();
    if (predictive) {
      monitors
          .get(node)
          .observe(
              new SpaceSample(
                  held.stream()
                      .map(segment -> new Copy(segment, (long) sizes[segment], 0, true))
                      .toList(),
                  MemoryLimit.NONE.withBytes(limit),
                  used,
                  0,
                  (long) capacity().disk() - used),
              new Now(nanos(), millis()));
    }
    OutlookTracker outlook = balancers.get(node).outlook();
    outlook.update(capacity(), loads(node), segment -> SegmentForecast.NONE, nanos());
    List<MoveStatus> moves =
        transfers.values().stream()
            .filter(each -> each.from.primary().equals(node))
            .map(each ->
                new MoveStatus(
                    each.from.segment(),
                    node,
                    each.to,
                    MoveCause.BALANCE,
                    MovePhase.LOADING,
                    0,
                    each.request.bytes(),
                    0,
                    0,
                    1,
                    ""))
            .toList();
    int primaries =
        (int) configurations.values().stream().filter(each -> each.primary().equals(node)).count();
    Resources use = new Resources(0, (double) used, (double) used, 0);
    return new NodeStatus(
        node,
        new Stamp(1, second),
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, ""),
            Utilisation.IDLE,
            0,
            new Holdings(used, 0, primaries, held.size(), 0, 0),
            NodeLifecycle.STAYS,
            new LoadReport(capacity(), use, use, 0, 0)
                .withOutlook(outlook.report())
                .withGrowth(monitors.get(node).report()),
            new Reserve(limit, inbound),
            new MovesReport(
                moves.stream().limit(MovesReport.FIRST_MAX).toList(), moves.size(), 0, 0, 0, false),
            HealthReport.SOUND,
            List.of()));
  }

  private BalancerInput input(NodeId node) {
    TreeMap<Integer, List<NodeId>> inSync = new TreeMap<>();
    held(node)
        .forEach(segment -> inSync.put(segment, configurations.get(segment).othersThan(node)));
    return new BalancerInput(
        node,
        balancers.keySet().stream().map(id -> new Peer(id, "", true)).toList(),
        List.copyOf(statuses.values()),
        new NodeLoad(
            capacity(),
            Resources.NONE,
            Resources.NONE,
            0,
            0,
            loads(node),
            new TreeMap<>(),
            List.of()),
        new TreeMap<>(configurations),
        inSync,
        true,
        new TreeSet<>(transfers.values().stream().map(each -> each.to).toList()),
        monitors.get(node)::ofSegment);
  }

  private List<SegmentLoad> loads(NodeId node) {
    return held(node).stream()
        .map(segment -> {
          Resources bytes = new Resources(0, sizes[segment], sizes[segment], 0);
          SegmentUse use = new SegmentUse(Demand.NONE, bytes, bytes);
          return new SegmentLoad(
              segment,
              configurations.get(segment).primary().equals(node),
              1,
              (long) sizes[segment],
              KeyShares.NONE,
              0,
              List.of(),
              use,
              use,
              List.of());
        })
        .toList();
  }

  private double used(NodeId node) {
    return held(node).stream().mapToDouble(segment -> sizes[segment]).sum();
  }

  private Resources capacity() {
    return new Resources(4, (double) limit, 1e15, 1e9);
  }

  private long millis() {
    return 1_700_000_000_000L + 1000L * second;
  }

  private long nanos() {
    return 1_000_000_000L * second;
  }
}
