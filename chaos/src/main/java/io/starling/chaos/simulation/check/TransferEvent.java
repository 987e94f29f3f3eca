package io.starling.chaos.simulation.check;

/** What runs with transfers have done, so that a run without any shows. */
public enum TransferEvent {
  LAYOUT_CHANGED,
  KEYS_TRANSFERRED,
  FLUSH_CHECKED,
  SEGMENT_ADDED,
  TASK_FINISHED
}
