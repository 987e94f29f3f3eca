package io.starling.chaos.simulation.check;

import java.util.Optional;

/** What runs with transfers have done, so that a run without any shows. */
public enum TransferEvent {
  LAYOUT_CHANGED,
  KEYS_TRANSFERRED,
  FLUSH_CHECKED,
  SEGMENT_ADDED,
  TASK_FINISHED,
  GROUPED_BY_RULE,
  SPLIT_BY_RULE,
  MERGED_BY_RULE;

  /** For an event of the layout that a node's own rules have caused. */
  public static Optional<TransferEvent> ofRule(String what) {
    if (what.startsWith("finished: group")) {
      return Optional.of(GROUPED_BY_RULE);
    }
    if (what.startsWith("finished: split")) {
      return Optional.of(SPLIT_BY_RULE);
    }
    return what.startsWith("finished: merge") ? Optional.of(MERGED_BY_RULE) : Optional.empty();
  }
}
