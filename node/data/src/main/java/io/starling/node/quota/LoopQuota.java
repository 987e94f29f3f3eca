package io.starling.node.quota;

import io.starling.storage.eviction.EvictionPolicy;

/**
 * One event loop's view of the {@link NodeQuota}. The loop measures its replicas periodically and
 * adds the effect of each write in between, so a write never has to visit every segment.
 */
public final class LoopQuota {
  /** How far a backup goes beyond the limit: primaries must be the first to refuse. */
  private static final int BACKUP_MARGIN_DIVISOR = 8;

  /** How far a primary goes beyond the limit while it makes room. */
  private static final int EVICTING_MARGIN_DIVISOR = 32;

  private final NodeQuota node;
  private final int loop;
  private long usedBytes;
  private long garbageBytes;

  LoopQuota(NodeQuota node, int loop) {
    this.node = node;
    this.loop = loop;
  }

  /**
   * The copies of this loop take so many bytes.
   *
   * @param bytes of the copies of members
   * @param reserveBytes of all others, which count against no limit
   */
  public void measured(long bytes, long reserveBytes) {
    used(bytes);
    node.reserved(loop, reserveBytes);
  }

  private void used(long bytes) {
    usedBytes = bytes;
    node.used(loop, bytes);
  }

  /** A write made the copies of this loop larger, or smaller, by so many bytes. */
  public void changed(long bytes) {
    if (bytes != 0) {
      used(usedBytes + bytes);
    }
  }

  /** So many of the bytes that this loop uses belong to removed values, and will be freed. */
  public void garbageMeasured(long bytes) {
    garbageBytes = bytes;
    node.garbage(loop, bytes);
  }

  /** A write added garbage, or freed it. */
  public void garbageChanged(long bytes) {
    if (bytes != 0) {
      garbageMeasured(garbageBytes + bytes);
    }
  }

  /** The bytes that all loops use. */
  public long nodeUsedBytes() {
    return node.usedBytes();
  }

  /** The garbage of all loops. */
  public long nodeGarbageBytes() {
    return node.garbageBytes();
  }

  /** What is given up when the limit is reached. */
  public EvictionPolicy policy() {
    return node.policyInForce();
  }

  /** Bytes that the node is over its limit; 0 if it is not. */
  public long excessBytes() {
    return node.excessBytes();
  }

  /** The limit of the node; 0 if there is none. */
  public long limitBytes() {
    return node.limit().bytes();
  }

  /** The excess up to which a primary goes on writing while room is made. */
  public long evictionMarginBytes() {
    return limitBytes() / EVICTING_MARGIN_DIVISOR;
  }

  /** Publishes how many keys in the copies of this loop the policy may evict. */
  public void evictableKeys(long keys) {
    node.evictableKeys(loop, keys);
  }

  /** The sum of {@link #evictableKeys} over all loops. */
  public long nodeEvictableKeys() {
    return node.evictableKeys();
  }

  /** How many loops share the room of the node. */
  public int loopCount() {
    return node.loopCount();
  }

  /** This loop's share of the node's heap. */
  public long heapBytes() {
    return node.heapBytes() / loopCount();
  }

  /** Whether a backup has room for writes that need memory. */
  public boolean hasRoomForBackup() {
    long excess = node.excessBytes();
    return excess == 0 || excess <= backupMarginBytes();
  }

  /** The excess up to which it does. */
  public long backupMarginBytes() {
    return limitBytes() / BACKUP_MARGIN_DIVISOR;
  }

  /** Whether less than the reserve is free on the disk. */
  public boolean isDiskShort() {
    return node.isDiskShort();
  }
}
