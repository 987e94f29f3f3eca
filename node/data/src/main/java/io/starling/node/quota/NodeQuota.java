package io.starling.node.quota;

import io.starling.storage.eviction.EvictionPolicy;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Memory and disk limits and usage, shared by all event loops of a node. Thread-safe. */
public final class NodeQuota {
  private final AtomicReference<MemoryLimit> limit;
  private final AtomicLongArray usedByLoop;
  private final AtomicLongArray reservedByLoop;
  private final AtomicLongArray evictableByLoop;
  private final AtomicLongArray garbageByLoop;
  private volatile boolean diskShort;
  private volatile boolean evictionSuspended;

  /**
   * @param loopCount loops of the node, at least 1
   */
  public NodeQuota(int loopCount, MemoryLimit limit) {
    this.usedByLoop = new AtomicLongArray(loopCount);
    this.reservedByLoop = new AtomicLongArray(loopCount);
    this.evictableByLoop = new AtomicLongArray(loopCount);
    this.garbageByLoop = new AtomicLongArray(loopCount);
    this.limit = new AtomicReference<>(limit);
  }

  /** Room without limits, for a node of so many loops. */
  public static NodeQuota unlimited(int loopCount) {
    return new NodeQuota(loopCount, MemoryLimit.NONE);
  }

  /** The limit in force. */
  public MemoryLimit limit() {
    return limit.get();
  }

  /** Puts another limit in force. */
  public void changeLimit(UnaryOperator<MemoryLimit> change) {
    limit.updateAndGet(change);
  }

  /** Bytes that the entries of all copies of this node take; a few milliseconds old at most. */
  public long usedBytes() {
    return sum(usedByLoop);
  }

  long excessBytes() {
    MemoryLimit inForce = limit.get();
    return inForce.bytes() == 0 ? 0 : inForce.excess(usedBytes());
  }

  /** Bytes that copies on their way in, or out, take; a few milliseconds old at most. */
  public long reservedBytes() {
    return sum(reservedByLoop);
  }

  private static long sum(AtomicLongArray byLoop) {
    long sum = 0;
    for (int loop = 0; loop < byLoop.length(); loop++) {
      sum += byLoop.get(loop);
    }
    return sum;
  }

  /** Whether less than the reserve is free on the disk. */
  public boolean isDiskShort() {
    return diskShort;
  }

  /** Notes whether less than the reserve is free on the disk. */
  public void diskShort(boolean isShort) {
    diskShort = isShort;
  }

  /** The share of one loop, 0 to {@code loopCount - 1}. */
  public LoopQuota ofLoop(int loop) {
    return new LoopQuota(this, loop);
  }

  /** While eviction is suspended, writes beyond the limit are refused whatever the policy. */
  public void suspendEviction(boolean suspended) {
    evictionSuspended = suspended;
  }

  EvictionPolicy policyInForce() {
    return evictionSuspended ? EvictionPolicy.NOEVICTION : limit.get().policy();
  }

  int loopCount() {
    return usedByLoop.length();
  }

  void reserved(int loop, long bytes) {
    reservedByLoop.lazySet(loop, bytes);
  }

  void used(int loop, long bytes) {
    usedByLoop.lazySet(loop, bytes);
  }

  void evictableKeys(int loop, long keys) {
    evictableByLoop.lazySet(loop, keys);
  }

  long evictableKeys() {
    return sum(evictableByLoop);
  }

  void garbage(int loop, long bytes) {
    garbageByLoop.lazySet(loop, bytes);
  }

  long garbageBytes() {
    return sum(garbageByLoop);
  }
}
