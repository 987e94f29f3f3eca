package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import java.util.stream.Stream;

/**
 * Bounds a transaction's changes to one segment, so that a committed intent always fits a write.
 */
final class WriteLimit {
  private static final long BYTES_MAX = 11L << 20;

  /** Covers the stored key's prefix, and the garbage entry of a replaced value. */
  private static final int ENTRY_BYTES = 128;

  private WriteLimit() {}

  static void check(Changes changes) {
    check(
        changes.getSerializedSize(),
        Stream.concat(changes.getKeysList().stream(), changes.getKeysAfterFlushList().stream())
            .mapToLong(change -> 1L + change.getPagesCount())
            .sum());
  }

  static void check(long bytes, long entries) {
    if (bytes + ENTRY_BYTES * entries > BYTES_MAX) {
      throw new LimitExceededException(
          "a transaction across segments can write at most "
              + BYTES_MAX
              + " bytes to one segment; nothing was changed");
    }
  }
}
