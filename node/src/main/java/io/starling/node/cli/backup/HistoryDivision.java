package io.starling.node.cli.backup;

import com.google.protobuf.ByteString;
import io.starling.forecast.history.HistoryShares;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Divides the load histories of one layout's segments among those of another, in proportion to the
 * slots that they share.
 */
final class HistoryDivision {

  /** More parts of one history are summed, to bound the memory. */
  private static final int PARTS_MAX = 64;

  private record Part(ByteString history, double fraction) {}

  private final SegmentLayout from;
  private final SegmentLayout to;
  private final ObjIntConsumer<byte[]> receiver;

  /** By target. */
  private final NavigableMap<Integer, List<Part>> unfinished = new TreeMap<>();

  /** By target: the highest source that shares a slot with it. */
  private final int[] lastSources;

  /**
   * @param receiver takes each history and its segment, once that is complete
   */
  HistoryDivision(SegmentLayout from, SegmentLayout to, ObjIntConsumer<byte[]> receiver) {
    this.from = from;
    this.to = to;
    this.receiver = receiver;
    this.lastSources = new int[to.segmentCount()];
    for (int slot = 0; slot < HashSlot.COUNT; slot++) {
      int target = to.segmentOfSlot(slot);
      lastSources[target] = Math.max(lastSources[target], from.segmentOfSlot(slot));
    }
  }

  /** The sources must come in ascending order. */
  void add(int source, byte[] history) {
    int[] targets =
        from.rangesOf(source).stream()
            .flatMapToInt(slots -> IntStream.range(slots.first(), slots.end()))
            .map(to::segmentOfSlot)
            .toArray();
    Map<Integer, Double> fractions = new TreeMap<>();
    Arrays.stream(targets)
        .forEach(target -> fractions.merge(target, 1.0 / targets.length, Double::sum));
    ByteString shared = ByteString.copyFrom(history);
    fractions.forEach((target, fraction) -> addTo(target, new Part(shared, fraction)));
    finishThrough(source);
  }

  private void addTo(int target, Part part) {
    List<Part> parts = unfinished.computeIfAbsent(target, _ -> new ArrayList<>());
    parts.add(part);
    if (parts.size() > PARTS_MAX) {
      Part all = new Part(ByteString.copyFrom(sum(parts)), 1);
      parts.clear();
      parts.add(all);
    }
  }

  /** Passes on what is still held. */
  void finish() {
    finishThrough(Integer.MAX_VALUE);
  }

  private void finishThrough(int source) {
    for (int target : List.copyOf(unfinished.keySet())) {
      if (lastSources[target] <= source) {
        receiver.accept(sum(Objects.requireNonNull(unfinished.remove(target))), target);
      }
    }
  }

  private static byte[] sum(List<Part> parts) {
    HistoryShares sum = new HistoryShares();
    parts.forEach(
        part -> sum.add(part.history().toByteArray(), part.fraction(), System.currentTimeMillis()));
    return sum.share(1);
  }
}
