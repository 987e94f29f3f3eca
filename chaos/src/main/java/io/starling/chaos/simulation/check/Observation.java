package io.starling.chaos.simulation.check;

/** Successful replies that a workload has checked. Counted, since errors violate no invariant. */
public enum Observation {
  READ_BEFORE_A_PIPELINED_WRITE,
  JOB_FOUND,
  STRICT_PIPELINE_READ,
  SPLIT_READ,
  LIFETIMES_COMPARED,
  ELEMENT_POPPED,
  WOKEN_FOR_TWO_KEYS,
  SCAN_COMPLETED,
  SUM_BY_SCRIPT,
  SNAPSHOT_READ,
  PIPELINE_WITH_A_LOST_WRITE,
  CACHE_INVALIDATED,
  MESSAGE_RECEIVED,
  FIELD_EXPIRED,
  MSETS_COMPARED
}
