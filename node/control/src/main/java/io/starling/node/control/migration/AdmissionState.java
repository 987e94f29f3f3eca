package io.starling.node.control.migration;

import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The local state that decides whether a node accepts a migration offer.
 *
 * @param leaving whether the node is giving up its segments
 * @param busy whether the node has reached its load threshold
 * @param reserveBytesMax limit on the total of reservations; a single replica may exceed it
 * @param freeBytes disk space available to inbound replicas
 * @param saturated the nodes at which requests wait
 * @param freeMemory the bytes of memory that an offered copy and all granted ones may take
 */
public record AdmissionState(
    boolean leaving,
    boolean busy,
    long reserveBytesMax,
    long freeBytes,
    List<NodeId> saturated,
    ToDoubleFunction<Offer> freeMemory) {
  /** Of a node without a memory limit. */
  public AdmissionState(
      boolean leaving, boolean busy, long reserveBytesMax, long freeBytes, List<NodeId> saturated) {
    this(leaving, busy, reserveBytesMax, freeBytes, saturated, offer -> Double.POSITIVE_INFINITY);
  }

  /** Of a node that knows of no saturated one. */
  public AdmissionState(boolean leaving, boolean busy, long reserveBytesMax, long freeBytes) {
    this(leaving, busy, reserveBytesMax, freeBytes, List.of());
  }
}
