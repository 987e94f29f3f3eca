package io.starling.node.transaction.driver;

import io.starling.node.command.LimitExceededException;
import io.starling.node.transaction.RequestMemory;

/** What one large request holds of the node's {@link RequestMemory}. Belongs to its worker. */
final class MemoryShare {
  /** Of the budget, a request keeps at most one part in so many of pages that could be on disk. */
  private static final int SPARE_PART = 8;

  private final RequestMemory memory;
  private long bytes;
  private long spareBytes;
  private boolean queuedAgain;

  MemoryShare(RequestMemory memory) {
    this.memory = memory;
  }

  /** Gives up what it holds, and queues for so much, or for the whole budget. */
  void acquire(long wanted, Runnable granted) {
    queuedAgain = bytes > 0;
    release();
    bytes = Math.min(wanted, memory.bytesMax());
    memory.acquire(bytes, granted);
  }

  void check(long needed) {
    if (needed > memory.bytesMax()) {
      throw new LimitExceededException(
          "the request needs more than %d bytes of memory (large-request-memory); nothing was changed"
              .formatted(memory.bytesMax()));
    }
  }

  /** Grows to so much, if that needs no wait. Throws if the budget could never hold it. */
  boolean covers(long needed) {
    if (needed <= bytes) {
      return true;
    }
    check(needed);
    return tryGrow(Math.max(needed - bytes, bytes / SPARE_PART)) || tryGrow(needed - bytes);
  }

  private boolean tryGrow(long more) {
    boolean granted = memory.tryGrow(more);
    bytes += granted ? more : 0;
    return granted;
  }

  /** Takes memory that it can do without, unless memory is short. */
  boolean trySpare(long total) {
    if (total > spareBytes
        && !queuedAgain
        && total <= memory.bytesMax() / SPARE_PART
        && memory.waitingCount() == 0
        && memory.tryGrow(total - spareBytes)) {
      spareBytes = total;
    }
    return total <= spareBytes;
  }

  void release() {
    long held = bytes + spareBytes;
    bytes = 0;
    spareBytes = 0;
    memory.release(held);
  }
}
