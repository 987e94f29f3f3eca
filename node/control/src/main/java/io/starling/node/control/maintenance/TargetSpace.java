package io.starling.node.control.maintenance;

import io.starling.forecast.capacity.NodeSpace;
import io.starling.forecast.capacity.Space;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.placement.KnownSites;
import io.starling.node.control.placement.PeerFreeCapacity;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks whether other nodes have the memory and disk for a node's copies until its window ends.
 */
public final class TargetSpace {
  private TargetSpace() {}

  /** Packs the copies, largest first. They share their node's expected growth by size. */
  public static boolean fits(
      List<SegmentSnapshot> copies,
      MaintenanceWindow window,
      MaintenanceView view,
      MemoryLimit limit) {
    double seconds = Math.max(0, window.toMillis() - view.nowMillis()) / 1e3;
    NodeReport own = view.reports().get(window.node());
    double growth = own == null ? 0 : own.load().growth().memory().bytesWithin(seconds);
    double growthFactor =
        1 + growth / Math.max(1, copies.stream().mapToLong(SegmentSnapshot::bytes).sum());
    // In bytes of copies at their present size.
    TreeMap<NodeId, Double> room = new TreeMap<>();
    for (NodeId target : view.targets(window)) {
      NodeReport report = Objects.requireNonNull(view.reports().get(target));
      NodeSpace space = GossipedGrowth.of(report.load(), limit.refuses());
      double now = limit.bytes() > 0 ? KnownSites.memoryLeft(report) : Double.POSITIVE_INFINITY;
      double atEnd =
          Math.min(
              freeAfter(space.memory(), seconds),
              freeAfter(space.disk(), seconds) / NodeSpace.FILE_BYTES_PER_BYTE);
      room.put(target, Math.min(now, atEnd / growthFactor));
    }
    return new PeerFreeCapacity(room).lacksFor(copies) == 0;
  }

  private static double freeAfter(Space space, double seconds) {
    return space.limitBytes() - space.use().peak(seconds, 0);
  }
}
