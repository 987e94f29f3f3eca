package io.starling.node.control;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.capacity.GrowthMonitor;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.shard.HandoverGrace;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Builds the status that this node gossips. */
final class StatusReporter {
  private final NodeId self;
  private final Endpoints endpoints;
  private final ControllerInput input;
  private final LoadMonitor load;
  private final GrowthMonitor growth;
  private final HandoverGrace handovers;
  private NavigableSet<Integer> unserved = new TreeSet<>();
  private List<SegmentLoad> ranked = List.of();
  private List<HeavySegment> heaviest = List.of();

  StatusReporter(
      ControllerSettings settings, ControllerInput input, LoadMonitor load, GrowthMonitor growth) {
    this.self = settings.self();
    this.endpoints = settings.endpoints();
    this.input = input;
    this.load = load;
    this.growth = growth;
    this.handovers = new HandoverGrace(segment -> segment.isUnservedBy(settings.self()));
  }

  NodeReport report(
      LoadOutlook outlook,
      NodeLifecycle lifecycle,
      Reserve reserve,
      MovesReport moves,
      HealthReport health,
      long nowNanos) {
    NodeLoad measured = load.load();
    return new NodeReport(
        endpoints,
        measured.utilisation(),
        load.operationsPerSecond(),
        holdings(lifecycle, nowNanos),
        lifecycle,
        new LoadReport(
                measured.capacity(),
                measured.used(),
                measured.movable(),
                (float) measured.loopLagMillis(),
                (float) measured.p99Millis(),
                (float) measured.turnedAway(),
                measured.ahead())
            .withLoops(measured.loops())
            .withOutlook(outlook)
            .withGrowth(growth.report()),
        reserve,
        moves,
        health,
        heaviest(measured));
  }

  private List<HeavySegment> heaviest(NodeLoad measured) {
    if (!measured.segments().equals(ranked)) {
      ranked = measured.segments();
      heaviest =
          measured.heaviest(NodeReport.HEAVIEST_MAX).stream().map(StatusReporter::heavy).toList();
    }
    return heaviest;
  }

  private Holdings holdings(NodeLifecycle lifecycle, long nowNanos) {
    long bytes = 0;
    long keys = 0;
    int unverified = 0;
    int needed = 0;
    TreeSet<Integer> unservedNow = new TreeSet<>();
    int lately = 0;
    List<SegmentSnapshot> segments = input.segments();
    handovers.observe(segments, nowNanos);
    for (SegmentSnapshot segment : segments) {
      bytes += segment.bytes();
      keys += segment.keys();
      unverified += segment.isUnverified() ? 1 : 0;
      needed += segment.needed() ? 1 : 0;
      if (segment.isUnservedBy(self)) {
        int number = segment.configuration().segment();
        unservedNow.add(number);
        // Every peer is unready until the next report, so a single sight is not enough.
        lately += unserved.contains(number) && !handovers.excuses(segment) ? 1 : 0;
      }
    }
    KnownConfigurations configurations = input.configurations();
    int copies = lifecycle.isLeaving() ? needed : configurations.copiesOf(self);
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
