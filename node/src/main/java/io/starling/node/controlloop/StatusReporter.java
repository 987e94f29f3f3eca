package io.starling.node.controlloop;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** What this node tells the others of itself, once a second. For one thread. */
public final class StatusReporter {
  private final NodeId self;
  private final NetworkSettings network;
  private final NodeLoops loops;
  private final KnownConfigurations configurations;
  private final LoadMonitor load;
  private final Supplier<Reserve> reserve;
  private final Supplier<MovesReport> moves;
  private final Supplier<HealthReport> health;
  private NavigableSet<Integer> unserved = new TreeSet<>();

  /**
   * @param moves that are under way from this node
   * @param health as this node sees itself
   */
  public StatusReporter(
      NodeId self,
      NetworkSettings network,
      NodeLoops loops,
      KnownConfigurations configurations,
      LoadMonitor load,
      Supplier<Reserve> reserve,
      Supplier<MovesReport> moves,
      Supplier<HealthReport> health) {
    this.self = self;
    this.network = network;
    this.loops = loops;
    this.configurations = configurations;
    this.load = load;
    this.reserve = reserve;
    this.moves = moves;
    this.health = health;
  }

  /** Measures, and says what there is to say. */
  public NodeReport next(NodeLifecycle leave) {
    load.measure();
    NodeLoad measured = load.load();
    return new NodeReport(
        new Endpoints(
            network.advertise(),
            network.advertisedPorts().peerPort(),
            network.advertisedPorts().port(),
            network.advertisedPorts().clusterPort(),
            network.advertisedPorts().adminPort(),
            network.zone()),
        measured.utilisation(),
        load.operationsPerSecond(),
        holdings(leave),
        leave,
        new LoadReport(
            measured.capacity(),
            measured.used(),
            measured.movable(),
            (float) measured.loopLagMillis(),
            (float) measured.p99Millis(),
            (float) measured.turnedAway(),
            measured.ahead()),
        reserve.get(),
        moves.get(),
        health.get(),
        measured.heaviest(NodeReport.HEAVIEST_MAX).stream().map(StatusReporter::heavy).toList());
  }

  private Holdings holdings(NodeLifecycle leave) {
    long bytes = 0;
    long keys = 0;
    int unverified = 0;
    int needed = 0;
    TreeSet<Integer> unservedNow = new TreeSet<>();
    for (NodeLoop loop : loops.all()) {
      for (SegmentSnapshot segment : loop.snapshot()) {
        bytes += segment.bytes();
        keys += segment.keys();
        unverified += segment.isUnverified() ? 1 : 0;
        needed += segment.needed() ? 1 : 0;
        if (segment.configuration().primary().equals(self) && !segment.serving()) {
          unservedNow.add(segment.configuration().segment());
        }
      }
    }
    int copies = leave.isLeaving() ? needed : configurations.copiesOf(self);
    // A segment that changes hands is not served for a moment, which is nobody's business.
    int lately = (int) unservedNow.stream().filter(unserved::contains).count();
    unserved = unservedNow;
    return new Holdings(bytes, keys, configurations.primariesOf(self), copies, unverified, lately);
  }

  private static HeavySegment heavy(SegmentLoad segment) {
    return new HeavySegment(
        segment.segment(),
        segment.primary(),
        (float) segment.recent().here().cpu(),
        (float) segment.recent().demand().commands(),
        (float) segment.recent().here().network(),
        segment.bytes(),
        (float) segment.keyShares().hottest());
  }
}
