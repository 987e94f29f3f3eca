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
  }

  NodeReport report(
      LoadOutlook outlook,
      NodeLifecycle lifecycle,
      Reserve reserve,
      MovesReport moves,
      HealthReport health) {
    NodeLoad measured = load.load();
    return new NodeReport(
        endpoints,
        measured.utilisation(),
        load.operationsPerSecond(),
        holdings(lifecycle),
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

  private Holdings holdings(NodeLifecycle lifecycle) {
    long bytes = 0;
    long keys = 0;
    int unverified = 0;
    int needed = 0;
    TreeSet<Integer> unservedNow = new TreeSet<>();
    for (SegmentSnapshot segment : input.segments()) {
      bytes += segment.bytes();
      keys += segment.keys();
      unverified += segment.isUnverified() ? 1 : 0;
      needed += segment.needed() ? 1 : 0;
      if (segment.configuration().primary().equals(self) && !segment.serving()) {
        unservedNow.add(segment.configuration().segment());
      }
    }
    KnownConfigurations configurations = input.configurations();
    int copies = lifecycle.isLeaving() ? needed : configurations.copiesOf(self);
    // Count only segments unserved in two reports: a handover interrupts service briefly.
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
