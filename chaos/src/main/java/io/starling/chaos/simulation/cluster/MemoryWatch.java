package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.shard.SegmentSnapshot;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;

/** Checks that one process grants no copy that would make it refuse writes (I48). */
final class MemoryWatch {
  /** A controller measures at least once in this many of its ticks. */
  private static final int TICKS_TO_MEASURE = 6;

  private final ArrayDeque<List<SegmentSnapshot>> recent = new ArrayDeque<>();
  private final TreeMap<Integer, Offer> granted = new TreeMap<>();

  void tick(List<SegmentSnapshot> segments) {
    if (recent.size() > TICKS_TO_MEASURE) {
      recent.removeFirst();
    }
    recent.addLast(segments);
  }

  /** Takes the segments whose grants still hold. */
  void admitted(SortedSet<Integer> segments) {
    granted.keySet().retainAll(segments);
  }

  /**
   * @param limitBytes at which the node refuses writes; 0 if there is none for this copy
   */
  void granted(Offer offer, long limitBytes) {
    Offer before = granted.put(offer.segment(), offer);
    if (limitBytes == 0 || (before != null && before.number() == offer.number())) {
      return;
    }
    long held = recent.stream().mapToLong(this::bytesOfOthers).min().orElse(0);
    long coming = granted.values().stream().mapToLong(Offer::bytes).sum();
    if (held + coming > limitBytes) {
      throw new InvariantViolatedException(
          Invariant.I48,
          offer.segment(),
          "%d bytes are granted beside %d, with a limit of %d".formatted(coming, held, limitBytes));
    }
  }

  private long bytesOfOthers(List<SegmentSnapshot> segments) {
    return segments.stream()
        .filter(each -> each.member() && !granted.containsKey(each.configuration().segment()))
        .mapToLong(SegmentSnapshot::bytes)
        .sum();
  }
}
