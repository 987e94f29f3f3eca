package io.starling.storage.buffer;

/**
 * How long changes may stay in the write buffers after their journal records are synced.
 *
 * @param share of the stored bytes that the buffers may take in all
 * @param journalBytes by which the journal may grow, on average, until a change is in its map
 */
public record BufferAllowance(double share, long journalBytes) {
  /** Changes go to their maps as soon as they may. */
  public static final BufferAllowance NONE = new BufferAllowance(0, 0);
}
