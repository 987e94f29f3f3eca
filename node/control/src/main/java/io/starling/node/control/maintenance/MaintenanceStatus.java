package io.starling.node.control.maintenance;

import io.starling.node.events.MaintenanceWindow;

/**
 * How far a node is with its maintenance.
 *
 * @param detail an explanation for operators
 */
public record MaintenanceStatus(MaintenanceWindow window, State state, String detail) {
  /** The names are part of the admin API. */
  public enum State {
    /** The node is still in service. */
    SCHEDULED,
    /** Its copies or primary roles are moving. */
    PREPARING,
    /** It should be ready by now, but must not be stopped. */
    BLOCKED,
    /** It is safe to stop. */
    READY,
    /** It is not running. */
    DOWN,
    /** It has not returned since its window ended. */
    OVERDUE
  }
}
