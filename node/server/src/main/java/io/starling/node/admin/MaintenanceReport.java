package io.starling.node.admin;

/**
 * A node's current or next maintenance window. The event's name is left out, because the status
 * needs no secret.
 *
 * @param node 32 hexadecimal digits
 * @param state scheduled, preparing, blocked, ready, down or overdue
 * @param detail an explanation for operators
 */
public record MaintenanceReport(
    String node, long fromMillis, long toMillis, String state, boolean safeToStop, String detail) {}
