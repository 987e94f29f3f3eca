package io.starling.node.control.migration;

/**
 * The local state that decides whether a node accepts a migration offer.
 *
 * @param leaving whether the node is giving up its segments
 * @param busy whether the node has reached its load threshold
 * @param reserveBytesMax limit on the total of reservations; a single replica may exceed it
 * @param freeBytes disk space available to inbound replicas
 */
public record AdmissionState(boolean leaving, boolean busy, long reserveBytesMax, long freeBytes) {}
