package io.starling.node.control;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.migration.AdmissionState;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.Mover;
import io.starling.node.control.migration.ReserveSize;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;

/** Works out which copies this node can accept. */
final class Admission {
  private final ControllerSettings settings;
  private final ControllerInput input;
  private final LoadMonitor load;
  private final PlacementReconciler placement;
  private final Mover mover;
  private final ReserveSize reserveSize;

  Admission(
      ControllerSettings settings,
      ControllerInput input,
      LoadMonitor load,
      PlacementReconciler placement,
      Mover mover) {
    this.settings = settings;
    this.input = input;
    this.load = load;
    this.placement = placement;
    this.mover = mover;
    this.reserveSize = new ReserveSize(settings.self(), settings.reserveBytesMin());
  }

  /** A node that yields takes the copies that segments need, but no load. */
  AdmissionState state(List<SegmentSnapshot> segments) {
    return new AdmissionState(
        !placement.own().takesCopies(),
        placement.own().isLeaving() || load.isBusy(settings.policy().nodeThreshold()),
        reserve().bytes(),
        input.freeDiskBytes(),
        input.statuses().stream()
            .filter(status -> status.report().load().isSaturated())
            .map(NodeStatus::nodeId)
            .toList(),
        offer -> freeMemoryFor(offer, segments));
  }

  Reserve reserve() {
    long taken = Math.max(mover.grantedBytes(), input.reservedBytes());
    return new Reserve(reserveSize.bytes(input.statuses(), taken, input.freeDiskBytes()), taken);
  }

  /** The bytes that the guard leaves for an offered copy beside the present ones. */
  private double freeMemoryFor(Offer offer, List<SegmentSnapshot> segments) {
    Configuration known = input.configurations().of(offer.segment());
    List<NodeId> members = known == null ? List.of() : known.members();
    double limit = placement.guard().memoryFor(offer.kind(), members, input.memoryLimit());
    if (Double.isInfinite(limit)) {
      return limit;
    }
    long used =
        segments.stream()
            .filter(each -> each.configuration().segment() != offer.segment())
            .mapToLong(SegmentSnapshot::bytes)
            .sum();
    return limit - used;
  }
}
