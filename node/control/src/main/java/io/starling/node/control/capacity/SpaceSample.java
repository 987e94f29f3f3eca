package io.starling.node.control.capacity;

import io.starling.node.quota.MemoryLimit;
import io.starling.node.shard.SegmentSnapshot;
import java.util.List;

/**
 * The memory and disk use of a node at one instant.
 *
 * @param copies of the segments that the node is a member of
 * @param diskUsedBytes of the whole file system
 * @param reservedBytes the size of the copies that are arriving or on probation
 * @param diskFreeBytes above {@code disk-reserve}
 */
public record SpaceSample(
    List<Copy> copies,
    MemoryLimit memoryLimit,
    long diskUsedBytes,
    long reservedBytes,
    long diskFreeBytes) {
  /**
   * The size of one copy.
   *
   * @param expiringShare of its keys, 0 to 1
   * @param current false while it catches up, which is not growth
   */
  public record Copy(int segment, long bytes, double expiringShare, boolean current) {
    public static Copy of(SegmentSnapshot segment) {
      return new Copy(
          segment.configuration().segment(),
          segment.bytes(),
          Math.min(1, (double) segment.expiring() / Math.max(1, segment.keys())),
          segment.verified());
    }
  }

  /**
   * With a volatile policy, only keys without a deadline can cause refusals. Sizes are taken as
   * equal.
   */
  double countedBytes(Copy copy) {
    return copy.bytes() * (evictsExpiring() ? 1 - copy.expiringShare() : 1);
  }

  boolean evictsExpiring() {
    return memoryLimit.bytes() > 0 && !memoryLimit.refuses() && !memoryLimit.evicts();
  }
}
