package io.starling.node.transaction.evaluation;

import io.starling.node.command.argument.Limits;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import java.util.List;

/**
 * Bounds a transaction's changes to one segment, so that a committed intent always fits a write and
 * can be applied within a lease.
 */
final class WriteLimit {
  static final long BYTES_MAX = 11L << 20;

  /** Covers the stored key's prefix, and the garbage entry of a replaced value. */
  private static final int ENTRY_BYTES = 128;

  private static final int RECOUNT_UNITS = 2;

  private WriteLimit() {}

  static void check(Changes changes, LoopBudget budget) {
    check(
        changes.getSerializedSize(),
        entriesOf(changes.getKeysList()) + entriesOf(changes.getKeysAfterFlushList()),
        budget);
    // The segment counts the changed entries again for each flush or swap.
    if (entriesOf(changes.getKeysList()) * changes.getDatabasesCount() * RECOUNT_UNITS
        > Limits.WORK_UNITS_MAX) {
      throw budget.tooLarge(
          "the request exceeds the work limit; flush or swap databases in a separate transaction");
    }
  }

  static void check(long bytes, long entries, LoopBudget budget) {
    budget.checkWrite(bytes + ENTRY_BYTES * entries);
  }

  private static long entriesOf(List<KeyChange> keys) {
    return keys.stream().mapToLong(change -> 1L + change.getPagesCount()).sum();
  }
}
