package io.starling.node.events;

import io.starling.storage.id.NodeId;

/**
 * One occurrence of a maintenance event.
 *
 * @param fromMillis the start, in Unix milliseconds
 * @param toMillis the end, exclusive
 */
public record MaintenanceWindow(String name, NodeId node, long fromMillis, long toMillis) {
  public boolean covers(long millis) {
    return fromMillis <= millis && millis < toMillis;
  }

  public boolean overlaps(long startMillis, long endMillis) {
    return fromMillis < endMillis && startMillis < toMillis;
  }
}
