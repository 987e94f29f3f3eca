package io.starling.node.status;

import io.starling.forecast.shed.ZoneRule;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.lineage.Restore;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.admin.AwayReport;
import io.starling.node.admin.MaintenanceReport;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.Readiness;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import io.starling.node.admin.StatusSource;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.LoadMonitor;
import io.starling.node.control.maintenance.MaintenanceStatus;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.LastSeen;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.recovery.SegmentList;
import io.starling.node.settings.NodeSettings;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What this node tells operators and other nodes about itself and the cluster, from the snapshots
 * of its loops. Safe in any thread.
 */
public final class ClusterPicture implements StatusSource, Readiness {
  private static final Comparator<SegmentReport> BY_INDEX =
      Comparator.comparingInt(SegmentReport::segment);

  private final NodeId self;
  private final ClusterMetadata facts;
  private final NodeSettings settings;
  private final NodeLoops loops;
  private final KnownConfigurations configurations;
  private final Supplier<List<Member>> members;
  private final Supplier<List<NodeStatus>> statuses;
  private final LoadMonitor load;
  private final Supplier<SortedMap<NodeId, Duration>> away;
  private final Function<NodeId, Duration> grace;
  private final LastSeen lastSeen;
  private final Supplier<List<MoveStatus>> moves;
  private final Supplier<SortedSet<Integer>> lost;
  private final Supplier<List<MaintenanceStatus>> maintenance;
  private final Readiness initialReplication;
  private final Supplier<List<NodeId>> cutOff;
  private final SegmentObstacles segmentObstacles;
  private volatile boolean stopping;
  private volatile Supplier<Optional<Restore>> restore = Optional::empty;

  /**
   * @param moves of this node, all of them
   * @param lost the segments that have lost all their copies
   * @param cutOff the members that others reach and this node does not
   */
  public ClusterPicture(
      NodeId self,
      ClusterMetadata facts,
      NodeSettings settings,
      NodeLoops loops,
      KnownConfigurations configurations,
      Supplier<List<Member>> members,
      Supplier<List<NodeStatus>> statuses,
      LoadMonitor load,
      Supplier<SortedMap<NodeId, Duration>> away,
      Function<NodeId, Duration> grace,
      LastSeen lastSeen,
      Supplier<List<MoveStatus>> moves,
      Supplier<SortedSet<Integer>> lost,
      Supplier<List<MaintenanceStatus>> maintenance,
      Readiness initialReplication,
      Supplier<List<NodeId>> cutOff) {
    this.cutOff = cutOff;
    this.self = self;
    this.facts = facts;
    this.settings = settings;
    this.loops = loops;
    this.configurations = configurations;
    this.members = members;
    this.statuses = statuses;
    this.load = load;
    this.away = away;
    this.grace = grace;
    this.lastSeen = lastSeen;
    this.moves = moves;
    this.lost = lost;
    this.maintenance = maintenance;
    this.initialReplication = initialReplication;
    this.segmentObstacles = new SegmentObstacles(self, System::nanoTime);
  }

  private List<SegmentSnapshot> segments() {
    List<SegmentSnapshot> all = new ArrayList<>();
    for (NodeLoop loop : loops.all()) {
      all.addAll(loop.snapshot());
    }
    return all;
  }

  public void reportRestores(Supplier<Optional<Restore>> recent) {
    restore = recent;
  }

  /** From now on this node is not ready: its ports are about to close. */
  public void stopping() {
    stopping = true;
  }

  /** Follows the segments, so that readiness does not depend on how often it is asked for. */
  public void tick() {
    if (segmentObstacles.hasBeenReady()) {
      segmentObstacles.observe(segments());
    } else {
      List<String> _ = obstacles();
    }
  }

  @Override
  public List<String> obstacles() {
    return obstacles(segments(), present());
  }

  private List<String> obstacles(List<SegmentSnapshot> known, NavigableSet<NodeId> present) {
    List<String> obstacles = new ArrayList<>();
    if (stopping) {
      obstacles.add("this node is stopping");
    }
    SortedSet<Integer> withoutCopies = lost.get();
    if (!withoutCopies.isEmpty()) {
      obstacles.add(SegmentList.lost(withoutCopies));
    }
    // No request goes to a segment that is being created.
    int inUse = loops.layouts().get().segmentCount();
    List<SegmentSnapshot> segments =
        known.stream().filter(each -> each.configuration().segment() < inUse).toList();
    int unknown = inUse - segments.size();
    if (unknown > 0) {
      obstacles.add(unknown + " segments have no known configuration yet");
    }
    obstacles.addAll(segmentObstacles.of(segments, each -> isServed(each, present), present));
    int elsewhere = unservedElsewhere(present);
    if (elsewhere > 0) {
      obstacles.add(elsewhere + " segments are reported by their primaries as not yet serving");
    }
    obstacles.addAll(initialReplication.obstacles());
    if (obstacles.isEmpty()) {
      segmentObstacles.markReady();
    }
    return obstacles;
  }

  /** Segments that other nodes lead, but do not serve. */
  private int unservedElsewhere(NavigableSet<NodeId> present) {
    return statuses.get().stream()
        .filter(status -> !status.nodeId().equals(self) && present.contains(status.nodeId()))
        .mapToInt(status -> status.report().holdings().unservedPrimaries())
        .sum();
  }

  private NavigableSet<NodeId> present() {
    TreeSet<NodeId> present = new TreeSet<>();
    members.get().forEach(member -> present.add(member.nodeId()));
    return present;
  }

  private boolean isServed(SegmentSnapshot segment, NavigableSet<NodeId> present) {
    return isServed(segment, segment.configuration().primary(), present);
  }

  private boolean isServed(SegmentSnapshot segment, NodeId primary, NavigableSet<NodeId> present) {
    return primary.equals(self)
        ? segment.serving()
        : present.contains(primary)
            && !cutOff.get().contains(primary)
            && !lost.get().contains(segment.configuration().segment());
  }

  @Override
  public StatusReport report(boolean withSegments) {
    List<SegmentSnapshot> segments = segments();
    NavigableSet<NodeId> present = present();
    List<String> obstacles = obstacles(segments, present);
    return new StatusReport(
        version(),
        facts.id().toString(),
        self.toHex(),
        obstacles.isEmpty(),
        obstacles,
        totals(segments, present),
        members.get().stream().map(this::node).toList(),
        away.get().entrySet().stream().map(each -> away(each.getKey(), each.getValue())).toList(),
        withSegments
            ? segments.stream().map(each -> segment(each, present)).sorted(BY_INDEX).toList()
            : List.of(),
        maintenance.get().stream().map(ClusterPicture::maintenanceReport).toList(),
        featureLevel(),
        loops.all().stream()
            .flatMap(loop -> loop.transactions().inDoubt().stream())
            .map(it ->
                new StatusReport.InDoubtReport(
                    it.record().id().toString(), it.segment(), it.record().peer()))
            .toList(),
        restore.get().stream().map(ClusterPicture::restoreReport).toList(),
        zoneSurvey().reports());
  }

  private ZoneSurvey zoneSurvey() {
    TreeMap<NodeId, String> zones = new TreeMap<>();
    members.get().forEach(member -> zones.put(member.nodeId(), member.zone()));
    TreeMap<NodeId, LoadReport> loads = new TreeMap<>();
    statuses.get().forEach(status -> loads.put(status.nodeId(), status.report().load()));
    return new ZoneSurvey(zones, loads, configurations.members().values());
  }

  private static StatusReport.RestoreReport restoreReport(Restore restore) {
    return new StatusReport.RestoreReport(
        Instant.ofEpochMilli(restore.atMillis()).truncatedTo(ChronoUnit.SECONDS).toString(),
        restore.nodes().stream().map(NodeId::toHex).toList(),
        Restore.COST);
  }

  /** The lowest feature level of any segment. */
  public int featureLevel() {
    return configurations.featureLevel();
  }

  private static MaintenanceReport maintenanceReport(MaintenanceStatus status) {
    return new MaintenanceReport(
        status.window().node().toHex(),
        status.window().fromMillis(),
        status.window().toMillis(),
        status.state().name().toLowerCase(Locale.ROOT),
        status.state() == MaintenanceStatus.State.READY,
        status.detail());
  }

  /** The fraction of all segments that have a primary which this node can reach. */
  public double reachableFraction() {
    NavigableSet<NodeId> present = present();
    long served = segments().stream().filter(segment -> isServed(segment, present)).count();
    return (double) served / configurations.segmentCount();
  }

  /** Counts of segments, as this node sees them. */
  SegmentTotals totals() {
    return totals(segments(), present());
  }

  /** Segments with fewer members present than they should have. */
  public int underReplicated() {
    return totals().underReplicated();
  }

  /** The live backups of this node's open segments that lack writes. */
  long backupsOutOfSync() {
    NavigableSet<NodeId> present = present();
    return segments().stream()
        .filter(SegmentSnapshot::open)
        .mapToLong(segment ->
            segment.configuration().othersThan(segment.configuration().primary()).stream()
                .filter(node -> present.contains(node) && !segment.equalMembers().contains(node))
                .count())
        .sum();
  }

  /** Segments that this node is the primary of. */
  int primaries() {
    return configurations.primariesOf(self);
  }

  /** Segments that this node is a member of. */
  int copies() {
    return configurations.copiesOf(self);
  }

  /** Entries in all copies here, those on their way in included. */
  long keysOfCopies() {
    return segments().stream().mapToLong(SegmentSnapshot::keys).sum();
  }

  /** Nodes that are there, this one included. */
  int presentCount() {
    return present().size();
  }

  private SegmentTotals totals(List<SegmentSnapshot> segments, NavigableSet<NodeId> present) {
    int open = 0;
    int underReplicated = 0;
    int unverified = 0;
    int crowded = 0;
    TreeMap<NodeId, String> zones = new TreeMap<>();
    members.get().forEach(member -> zones.put(member.nodeId(), member.zone()));
    int zoneCount = new TreeSet<>(zones.values()).size();
    for (SegmentSnapshot segment : segments) {
      List<String> taken =
          segment.configuration().members().stream()
              .filter(zones::containsKey)
              .map(zones::get)
              .toList();
      crowded += ZoneRule.isCrowded(taken, zoneCount) ? 1 : 0;
      open += isServed(segment, present) ? 1 : 0;
      unverified += segment.isUnverified() ? 1 : 0;
      long live = segment.configuration().members().stream().filter(present::contains).count();
      underReplicated += live < settings.cluster().replicas() ? 1 : 0;
    }
    int count = configurations.segmentCount();
    return new SegmentTotals(count, open, count - open, underReplicated, unverified, crowded);
  }

  private AwayReport away(NodeId node, Duration since) {
    NavigableSet<NodeId> present = present();
    List<List<NodeId>> groups =
        configurations.members().values().stream().filter(group -> group.contains(node)).toList();
    long only =
        groups.stream().filter(group -> group.stream().noneMatch(present::contains)).count();
    return new AwayReport(
        node.toHex(),
        lastSeen.of(node).map(m -> m.address().host() + ":" + m.clientPort()).orElse(""),
        since.toSeconds(),
        groups.size(),
        (int) only,
        grace.apply(node).toSeconds());
  }

  private static NodeHealth health(NodeLifecycle leave, int copies) {
    return switch (leave) {
      case STAYS -> NodeHealth.ALIVE;
      case STOPS -> NodeHealth.LEAVING;
      case AILS, YIELDS -> NodeHealth.AILING;
      case DRAINS, EVACUATES -> copies == 0 ? NodeHealth.DRAINED : NodeHealth.DRAINING;
    };
  }

  private static List<String> troubles(HealthReport health) {
    List<String> troubles = new ArrayList<>();
    if (health.ailment() != Ailment.NONE) {
      troubles.add(health.ailment().text());
    }
    long offset = health.clockOffsetMillis();
    if (offset != 0) {
      troubles.add(
          "its clock is %d s %s %s"
              .formatted(
                  Math.round(Math.abs(offset) / 1e3),
                  offset > 0 ? "ahead of" : "behind",
                  health.clockDisputed()
                      ? "another node's, and is used without a majority"
                      : "the cluster's time, and is not used"));
    }
    return troubles;
  }

  private NodeReport node(Member member) {
    NodeId id = member.nodeId();
    Optional<io.starling.gossip.status.NodeReport> told =
        statuses.get().stream()
            .filter(status -> status.nodeId().equals(id))
            .map(NodeStatus::report)
            .findFirst();
    Holdings holdings = told.map(report -> report.holdings()).orElse(Holdings.NONE);
    NodeLifecycle leave = told.map(report -> report.leave()).orElse(NodeLifecycle.STAYS);
    int copies = configurations.copiesOf(id);
    if (leave.drains()) {
      // Only the node itself knows whether others can do without it.
      copies = Math.max(copies, holdings.copies());
    }
    return new NodeReport(
        id.toHex(),
        member.address().host(),
        member.clientPort(),
        member.clusterPort(),
        member.address().port(),
        member.adminPort(),
        member.zone(),
        health(leave, copies),
        configurations.primariesOf(id),
        copies,
        holdings.keys(),
        holdings.usedBytes(),
        told.map(report -> report.operationsPerSecond()).orElse(0f),
        ReportedLoad.of(told, id.equals(self) ? Optional.of(moves.get()) : Optional.empty()),
        told.map(report -> troubles(report.health())).orElse(List.of()));
  }

  /**
   * Reports the configuration that clients are routed by. The snapshot may be older, and operators'
   * commands would then go to a former primary.
   */
  private SegmentReport segment(SegmentSnapshot snapshot, NavigableSet<NodeId> present) {
    int index = snapshot.configuration().segment();
    Configuration latest = configurations.of(index);
    Configuration configuration = snapshot.configuration();
    List<NodeId> learners = snapshot.learners();
    if (latest != null && latest.epoch() > configuration.epoch()) {
      configuration = latest;
      learners = List.of();
    }
    return new SegmentReport(
        index,
        loops.layouts().get().firstSlot(index),
        loops.layouts().get().lastSlot(index),
        configuration.epoch(),
        configuration.primary().toHex(),
        configuration.members().stream().map(NodeId::toHex).toList(),
        learners.stream().map(NodeId::toHex).toList(),
        state(snapshot, configuration.primary(), present));
  }

  private SegmentState state(
      SegmentSnapshot snapshot, NodeId primary, NavigableSet<NodeId> present) {
    if (isServed(snapshot, primary, present)) {
      return SegmentState.OPEN;
    }
    boolean opening = primary.equals(self) && !snapshot.open() && !snapshot.lost();
    return opening ? SegmentState.OPENING : SegmentState.CLOSED;
  }

  /** The version of the software; "development" if it was not packaged. */
  String version() {
    String version = ClusterPicture.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** Commands on keys that this node's clients sent lately, a second. */
  double operationsPerSecond() {
    return load.operationsPerSecond();
  }
}
