package io.starling.node.load;

import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.NodeStatus;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Segments that no move can help, because most of what they are asked is on one key: their reads
 * are spread over all who hold a copy.
 */
public final class HotSegments {
  /** Of the commands that are on the busiest key; half of that ends it. */
  private static final double SHARE = 0.5;

  /** Below that a primary does not notice them; half of that ends it. */
  private static final double COMMANDS_PER_SECOND = 2_000;

  private Hot hot = Hot.NONE;

  /**
   * Which they are.
   *
   * @param bulky those of them whose values cost a primary more to send than a redirection does
   */
  public record Hot(SortedSet<Integer> all, SortedSet<Integer> bulky) {
    public static final Hot NONE =
        new Hot(Collections.emptySortedSet(), Collections.emptySortedSet());
  }

  /** What all holders of a segment together tell of it: reads count where they are answered. */
  private record Asked(double commandsPerSecond, double bytesPerSecond, double hottestKeyShare) {
    Asked and(Asked other) {
      return new Asked(
          commandsPerSecond + other.commandsPerSecond,
          bytesPerSecond + other.bytesPerSecond,
          Math.max(hottestKeyShare, other.hottestKeyShare));
    }

    boolean isHot(double enough) {
      double work = commandsPerSecond + bytesPerSecond / WorkCost.BYTES_OF_A_UNIT;
      return hottestKeyShare >= enough * SHARE && work >= enough * COMMANDS_PER_SECOND;
    }

    boolean isBulky() {
      return bytesPerSecond > WorkCost.BYTES_OF_A_UNIT * commandsPerSecond;
    }
  }

  /** Those that are hot by what the nodes tell now. */
  public Hot observe(List<NodeStatus> statuses) {
    TreeMap<Integer, Asked> asked = new TreeMap<>();
    for (NodeStatus status : statuses) {
      for (HeavySegment heavy : status.report().heaviest()) {
        Asked here =
            new Asked(
                heavy.commandsPerSecond(), heavy.networkBytesPerSecond(), heavy.hottestKeyShare());
        asked.merge(heavy.segment(), here, Asked::and);
      }
    }
    asked.entrySet().removeIf(it -> !it.getValue().isHot(hot.all.contains(it.getKey()) ? 0.5 : 1));
    TreeSet<Integer> all = new TreeSet<>(asked.keySet());
    asked.values().removeIf(each -> !each.isBulky());
    hot = new Hot(all, new TreeSet<>(asked.keySet()));
    return hot;
  }
}
