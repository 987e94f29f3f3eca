package io.starling.node.shard;

import io.starling.node.replication.Replica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The snapshots of a loop's segments. The list stays the same object while none of them changes.
 */
final class SnapshotCache {
  private List<SegmentSnapshot> snapshots = List.of();
  private int[] segments = {};

  /** Both lists are in the order of their segments. Replicas are never removed. */
  List<SegmentSnapshot> update(List<Replica> all, List<Replica> changed) {
    if (all.size() != segments.length) {
      segments = all.stream().mapToInt(Replica::segment).toArray();
      snapshots = all.stream().map(SegmentSnapshot::of).toList();
      return snapshots;
    }
    List<SegmentSnapshot> next = null;
    for (Replica replica : changed) {
      int index = Arrays.binarySearch(segments, replica.segment());
      SegmentSnapshot fresh = SegmentSnapshot.of(replica);
      if (next == null && !fresh.equals(snapshots.get(index))) {
        next = new ArrayList<>(snapshots);
      }
      if (next != null) {
        next.set(index, fresh);
      }
    }
    if (next != null) {
      snapshots = List.copyOf(next);
    }
    return snapshots;
  }
}
