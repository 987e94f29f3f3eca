package io.starling.node.controlloop;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.migration.AdmissionState;
import io.starling.node.control.migration.ReserveSize;
import io.starling.node.disk.DataDisk;
import io.starling.node.quota.NodeQuota;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The room of this node for copies on their way in: what it grants by and what it tells. */
public final class MigrationReserve {
  private final DataDisk disk;
  private final NodeQuota room;
  private final ReserveSize size;
  private final LongSupplier granted;
  private final Supplier<List<NodeStatus>> statuses;

  /**
   * @param leastBytes as the operator wants it
   * @param granted bytes for which others were told to come
   * @param statuses what all nodes told last
   */
  public MigrationReserve(
      DataDisk disk,
      NodeQuota room,
      long leastBytes,
      LongSupplier granted,
      Supplier<List<NodeStatus>> statuses) {
    this.disk = disk;
    this.room = room;
    this.size = new ReserveSize(disk.nodeId(), leastBytes);
    this.granted = granted;
    this.statuses = statuses;
  }

  /** What this node can take in now. */
  public AdmissionState standing(NodeLifecycle leave, boolean busy) {
    return new AdmissionState(leave.isLeaving(), busy, report().bytes(), disk.freeBytes());
  }

  /** As it is now; in the control thread. */
  public Reserve report() {
    long taken = Math.max(granted.getAsLong(), room.reservedBytes());
    return new Reserve(size.bytes(statuses.get(), taken, disk.freeBytes()), taken);
  }
}
