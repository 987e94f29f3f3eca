package io.starling.node.loop;

import io.starling.node.load.HotSegments.Hot;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Now;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the members that may answer reads of hot segments for their primary. */
final class SpreadReaders {
  private SpreadReaders() {}

  /** While nothing is written a member that stands still stays equal. */
  static SortedMap<Integer, List<NodeId>> of(Hot hotSegments, Shard shard, Now now) {
    TreeMap<Integer, List<NodeId>> helpers = new TreeMap<>();
    for (int segment : hotSegments.bulky()) {
      Replica replica = shard.replica(segment);
      if (replica != null) {
        helpers.put(
            segment,
            replica.equalMembers().stream().filter(node -> shard.isPrompt(node, now)).toList());
      }
    }
    return helpers;
  }
}
