package io.starling.node.command.observe;

import io.starling.storage.entry.Key;
import java.util.List;

/**
 * What a primary tells the nodes whose clients cache keys. Keys are named without their database,
 * as in Redis.
 *
 * @param sequence counts the notices of the segment's epoch
 * @param tracker of the connection that caused it; 0 if that has none, and for expiry and eviction
 */
public record ChangeNotice(
    int segment, long epoch, long sequence, Kind kind, long tracker, List<Key> keys) {
  /** What has happened. */
  public enum Kind {
    /** No read that begins from now on sees the old values of the keys, unless the write fails. */
    CHANGED,
    /** A script of the tracker has read the keys. */
    READ,
    /** A database was flushed or swapped. */
    FLUSHED,
    /** Keys of the segment may change without a notice, as when the epoch has ended. */
    INTERRUPTED
  }
}
