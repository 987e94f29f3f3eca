package io.starling.node.control.migration;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The moves that wait to start, at most one for each segment. Each kind has its own order. */
final class MoveQueue {
  private final TreeMap<Integer, QueuedMove> bySegment = new TreeMap<>();
  private final Map<MoveKind, NavigableSet<QueuedMove>> byKind = new EnumMap<>(MoveKind.class);

  void put(QueuedMove move) {
    remove(move.segment());
    bySegment.put(move.segment(), move);
    ofKind(move.request().kind()).add(move);
  }

  void remove(int segment) {
    QueuedMove move = bySegment.remove(segment);
    if (move != null) {
      ofKind(move.request().kind()).remove(move);
    }
  }

  void clear() {
    bySegment.clear();
    byKind.clear();
  }

  boolean contains(int segment) {
    return bySegment.containsKey(segment);
  }

  boolean isEmpty() {
    return bySegment.isEmpty();
  }

  @Nullable QueuedMove first(MoveKind kind) {
    NavigableSet<QueuedMove> moves = ofKind(kind);
    return moves.isEmpty() ? null : moves.first();
  }

  /** The next moves of each kind. */
  List<QueuedMove> next(ToIntFunction<MoveKind> count) {
    return byKind.entrySet().stream()
        .flatMap(each -> each.getValue().stream().limit(count.applyAsInt(each.getKey())))
        .toList();
  }

  private NavigableSet<QueuedMove> ofKind(MoveKind kind) {
    return byKind.computeIfAbsent(kind, _ -> new TreeSet<>(QueuedMove.ORDER));
  }
}
