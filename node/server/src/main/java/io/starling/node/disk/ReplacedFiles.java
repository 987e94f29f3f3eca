package io.starling.node.disk;

import io.starling.node.loop.StoreThread;
import io.starling.storage.chronicle.ChronicleSegmentStore;
import io.starling.storage.chronicle.StoreCatalogue;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the files that resizes have replaced. Each must stay until its successor is synced, and
 * on an idle node no checkpoint comes to do that. Runs in the store thread.
 */
final class ReplacedFiles {
  /** Longer than the journal's sync interval, and lets a store that grows fast move on first. */
  private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Between two stores, to leave the disk to the journal. */
  private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final StoreCatalogue stores;
  private final StoreThread thread;
  private final ArrayDeque<ChronicleSegmentStore> due = new ArrayDeque<>();

  ReplacedFiles(StoreCatalogue stores, StoreThread thread) {
    this.stores = stores;
    this.thread = thread;
  }

  /** Handles one store and schedules the next call, until the thread is closed. */
  void run() {
    if (due.isEmpty()) {
      stores.stores().values().stream()
          .filter(ChronicleSegmentStore::hasReplacedFiles)
          .forEach(due::add);
      thread.executeAfter(DELAY_NANOS, this::run);
    } else {
      due.remove().deleteReplacedFiles();
      thread.executeAfter(REST_NANOS, this::run);
    }
  }
}
