package io.starling.storage.segment;

import io.starling.storage.entry.Key;
import java.util.List;

/**
 * Told of a missing or unusable file while a store is opened, before the evidence is removed, so
 * that the loss can be recorded durably first.
 */
@FunctionalInterface
public interface LossListener {
  /** A file is missing, truncated or unreadable. */
  void beforeLoss(int segment);

  /**
   * After a stop of the machine, a needed file has no header, like one that was never synced.
   *
   * @param truncated whether it is too short to hold a header
   */
  default void beforeBlankFile(int segment, boolean truncated) {}

  /**
   * After a stop of the machine, the file with the large values of these keys is gone. If it was
   * never synced, the journal has them.
   */
  default void beforeMissingValues(int segment, List<Key> keys) {}
}
