package io.starling.node.snapshot;

import io.starling.node.transaction.RequestMemory;
import io.starling.storage.entry.Entry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The share of {@code large-request-memory} in which a source encodes the long elements of one
 * value. A snapshot holds no locks by then, so it may wait for it. For one thread.
 */
final class ElementMemory implements AutoCloseable {
  /** An element as it is stored, without its hash or score, and the element before it. */
  private static final int COPIES = 3;

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final RequestMemory memory;
  private final Runnable requireSound;
  private CompletableFuture<Long> share = CompletableFuture.completedFuture(0L);
  private long shareBytes;

  /**
   * @param requireSound throws if the snapshot has been given up
   */
  ElementMemory(RequestMemory memory, Runnable requireSound) {
    this.memory = memory;
    this.requireSound = requireSound;
  }

  /**
   * Returns when an element of this length may be read. Whatever was stored must be exported, if
   * need be with the whole budget.
   */
  void makeRoom(long elementBytes) {
    long wanted = Math.min(COPIES * elementBytes, memory.bytesMax());
    if (elementBytes > Entry.VALUE_LENGTH_MAX && wanted > shareBytes) {
      close();
      CompletableFuture<Long> granted = new CompletableFuture<>();
      share = granted;
      memory.acquire(wanted, () -> granted.complete(wanted));
      shareBytes = SnapshotException.await(granted, TIMEOUT, "large-request-memory", requireSound);
    }
  }

  /** Gives the share back, also if it is granted only later. */
  @Override
  public void close() {
    var _ = share.thenAccept(memory::release);
    share = CompletableFuture.completedFuture(0L);
    shareBytes = 0;
  }
}
