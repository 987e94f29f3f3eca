package io.starling.node.quota;

import io.starling.storage.eviction.EvictionPolicy;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Memory and disk limits and usage, shared by all event loops of a node. Thread-safe. */
public final class NodeQuota {
  /** A loop's counters have two cache lines of their own, since it writes them for each command. */
  private static final int STRIDE = 16;

  private static final int USED = 0;
  private static final int RESERVED = 1;
  private static final int EVICTABLE = 2;
  private static final int GARBAGE = 3;

  private final AtomicReference<MemoryLimit> limit;
  private final AtomicLongArray counters;
  private final long heapBytes;
  private volatile boolean diskShort;
  private volatile boolean evictionSuspended;

  /** A quota with an unlimited heap. */
  public NodeQuota(int loopCount, MemoryLimit limit) {
    this(loopCount, limit, Long.MAX_VALUE);
  }

  /**
   * @param loopCount loops of the node, at least 1
   */
  public NodeQuota(int loopCount, MemoryLimit limit, long heapBytes) {
    this.heapBytes = heapBytes;
    this.counters = new AtomicLongArray(STRIDE * loopCount);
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
    return sum(USED);
  }

  long heapBytes() {
    return heapBytes;
  }

  long excessBytes() {
    MemoryLimit inForce = limit.get();
    return inForce.bytes() == 0 ? 0 : inForce.excess(usedBytes());
  }

  /** Bytes that copies on their way in, or out, take; a few milliseconds old at most. */
  public long reservedBytes() {
    return sum(RESERVED);
  }

  private long sum(int counter) {
    long sum = 0;
    for (int at = counter; at < counters.length(); at += STRIDE) {
      sum += counters.get(at);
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
    return counters.length() / STRIDE;
  }

  void reserved(int loop, long bytes) {
    counters.lazySet(STRIDE * loop + RESERVED, bytes);
  }

  void used(int loop, long bytes) {
    counters.lazySet(STRIDE * loop + USED, bytes);
  }

  void evictableKeys(int loop, long keys) {
    counters.lazySet(STRIDE * loop + EVICTABLE, keys);
  }

  long evictableKeys() {
    return sum(EVICTABLE);
  }

  void garbage(int loop, long bytes) {
    counters.lazySet(STRIDE * loop + GARBAGE, bytes);
  }

  long garbageBytes() {
    return sum(GARBAGE);
  }
}
