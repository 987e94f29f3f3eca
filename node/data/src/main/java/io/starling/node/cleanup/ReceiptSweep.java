package io.starling.node.cleanup;

import io.starling.antientropy.copy.ScanCost;
import io.starling.node.command.blocking.Receipts;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.StoredEntries;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Removes old {@link Receipts} on a serving primary. It notes the newest version, and removes the
 * receipts up to it one lifetime later, so no wall clock can make one go early.
 */
final class ReceiptSweep {
  private static final int BATCH = 256;

  private final RemovalWriter writer;
  private Version through = Version.ZERO;
  private long notedNanos;

  ReceiptSweep(RemovalWriter writer) {
    this.writer = writer;
  }

  void run(CleanupBudget budget, long nowNanos) {
    Map<Key, Version> receipts = writer.copy().census().receipts();
    boolean waiting =
        through.isAfter(Version.ZERO) && nowNanos - notedNanos < Receipts.LIFETIME.toNanos();
    if (receipts.isEmpty() || waiting || !budget.admits(writer.segment(), nowNanos)) {
      return;
    }
    List<Key> old =
        receipts.entrySet().stream()
            .filter(receipt -> !receipt.getValue().isAfter(through))
            .map(Map.Entry::getKey)
            .filter(key -> !writer.isQueued(key))
            .limit(BATCH)
            .toList();
    if (old.isEmpty()) {
      through = Collections.max(receipts.values());
      notedNanos = nowNanos;
    } else {
      remove(old, budget);
    }
  }

  private void remove(List<Key> old, CleanupBudget budget) {
    CommandView view = writer.removalView();
    StoredEntries entries = view.storedEntries();
    for (Key key : old) {
      EntryHeader header = entries.header(key);
      if (header != null) {
        budget.spend(ScanCost.ofRemoval(key, header));
        entries.remove(key);
      }
    }
    writer.writeRemovals(view, 0, 0);
  }
}
