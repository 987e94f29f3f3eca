package io.starling.node.transaction.participant;

import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When transactions that change several segments last brought changes for the keys of one primary.
 * Keys share slots by hash, so a time may be too recent but never too old. What earlier primaries
 * applied counts as brought at the start of this one.
 */
public final class RecentChanges {
  private static final int SLOTS = 128;

  private long allKeysNanos;
  private long anyKeyNanos;

  /** Null while all keys have the same time. */
  private long @Nullable [] bySlotNanos;

  public RecentChanges(long nowNanos) {
    allKeysNanos = nowNanos;
    anyKeyNanos = nowNanos;
  }

  /** A transaction that holds all of its locks has brought these changes. */
  void note(Changes changes, long nowNanos) {
    anyKeyNanos = nowNanos;
    if (changes.getDatabasesCount() > 0 || changes.hasLog() || !changes.getLayout().isEmpty()) {
      allKeysNanos = nowNanos;
      bySlotNanos = null;
      return;
    }
    if (bySlotNanos == null) {
      bySlotNanos = new long[SLOTS];
      Arrays.fill(bySlotNanos, allKeysNanos);
    }
    for (KeyChange change : changes.getKeysList()) {
      bySlotNanos[slotOf(change.getName().getKey().toByteArray())] = nowNanos;
    }
  }

  /** The time since the latest change of any key. */
  public long quietNanos(long nowNanos) {
    return Math.max(0, nowNanos - anyKeyNanos);
  }

  /** The time since the latest change of these keys, in any database. */
  public long quietNanos(List<byte[]> keys, long nowNanos) {
    long quiet = nowNanos - allKeysNanos;
    if (bySlotNanos != null) {
      for (byte[] key : keys) {
        quiet = Math.min(quiet, nowNanos - bySlotNanos[slotOf(key)]);
      }
    }
    return Math.max(0, quiet);
  }

  private static int slotOf(byte[] key) {
    return Arrays.hashCode(key) & (SLOTS - 1);
  }
}
