package io.starling.node.quota;

import io.starling.storage.eviction.EvictionPolicy;

/**
 * How much the entries of a node may take, and what happens then.
 *
 * @param bytes of keys, values and overhead, tombstones not counted; 0 for no limit
 * @param policy what is given up when the limit is reached
 */
public record MemoryLimit(long bytes, EvictionPolicy policy) {
  /** As much as the disk holds. */
  public static final MemoryLimit NONE = new MemoryLimit(0, EvictionPolicy.NOEVICTION);

  private static final int ENTRY_BYTES_MIN = 16;

  public MemoryLimit {
    if (bytes < 0) {
      throw new IllegalArgumentException("the memory limit must not be negative: " + bytes);
    }
  }

  /**
   * Whether room is made when the limit is reached, whatever the keys: so the memory of a cache is
   * always full. With a volatile policy writes are refused once all is gone that has a deadline.
   */
  public boolean evicts() {
    return bytes > 0 && policy.takesAnyKey();
  }

  /** Whether writes that need memory are refused when the limit is reached. */
  public boolean refuses() {
    return bytes > 0 && policy == EvictionPolicy.NOEVICTION;
  }

  /** The same policy with another limit. */
  public MemoryLimit withBytes(long otherBytes) {
    return new MemoryLimit(otherBytes, policy);
  }

  /** The same limit with another policy. */
  public MemoryLimit withPolicy(EvictionPolicy otherPolicy) {
    return new MemoryLimit(bytes, otherPolicy);
  }

  /** The bytes beyond the limit. One that no entry fits into is exceeded even by an empty node. */
  public long excess(long usedBytes) {
    return bytes == 0 ? 0 : Math.max(0, Math.max(usedBytes, ENTRY_BYTES_MIN) - bytes);
  }
}
