package io.starling.node.routing;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Which reads of a loop's own segments other nodes may answer just now, for the port that sends
 * clients to them. Written by the loop, read by any thread; nearly always empty, and then it costs
 * next to nothing to look.
 */
public final class ReadShares {
  private volatile SortedMap<Integer, ReadShare> bySegment = Collections.emptySortedMap();
  private volatile SortedMap<Integer, List<NodeId>> helpers = Collections.emptySortedMap();
  private final AtomicInteger turns = new AtomicInteger();

  /**
   * From now on this share of the reads of a segment goes to another node.
   *
   * @param percent of the keys; 0 for none any more
   */
  public void set(int segment, NodeId node, int percent) {
    TreeMap<Integer, ReadShare> changed = new TreeMap<>(bySegment);
    if (percent == 0) {
      changed.remove(segment);
    } else {
      changed.put(segment, new ReadShare(node, percent));
    }
    bySegment = changed;
  }

  /** From now on these members take turns with the primary, read by read, and no others. */
  public void spread(SortedMap<Integer, List<NodeId>> helpersBySegment) {
    helpers = helpersBySegment;
  }

  /** What of a segment goes elsewhere, for the next read; null if nothing does. */
  public @Nullable ReadShare find(int segment) {
    SortedMap<Integer, ReadShare> now = bySegment;
    ReadShare moving = now.isEmpty() ? null : now.get(segment);
    return moving != null || helpers.isEmpty() ? moving : inTurn(helpers.get(segment));
  }

  private @Nullable ReadShare inTurn(@Nullable List<NodeId> members) {
    if (members == null) {
      return null;
    }
    int turn = Math.floorMod(turns.getAndIncrement(), members.size() + 1);
    return turn == members.size() ? null : new ReadShare(members.get(turn), ReadShare.ALL);
  }
}
