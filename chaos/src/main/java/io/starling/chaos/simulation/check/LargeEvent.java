package io.starling.chaos.simulation.check;

/** The steps of large requests, for the coverage. */
public enum LargeEvent {
  STARTED,
  QUEUED_FOR_MEMORY,
  PAGES_FETCHED,
  VALUE_STAGED,
  LOG_STAGED,
  SCRATCH_FILE_USED,
  LOCK_AWAITED
}
