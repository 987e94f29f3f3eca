package io.starling.node.transaction.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open savepoints of an evaluation. Each keeps one undo action for each thing that changed. */
final class UndoLog {
  private final List<Map<Object, Runnable>> frames = new ArrayList<>();

  int open() {
    frames.add(new LinkedHashMap<>());
    return frames.size();
  }

  /** Call this before changing {@code subject}. */
  void note(Object subject, Runnable undo) {
    if (!frames.isEmpty()) {
      frames.getLast().putIfAbsent(subject, undo);
    }
  }

  /** Puts into a map whose keys no other map of this log has, and returns the previous value. */
  <K, V> @Nullable V put(Map<K, V> map, K key, V value) {
    V before = map.put(key, value);
    note(
        key,
        () -> {
          if (before == null) {
            map.remove(key);
          } else {
            map.put(key, before);
          }
        });
    return before;
  }

  <T> void append(String name, List<T> list, T item) {
    int size = list.size();
    note(name, () -> list.subList(size, list.size()).clear());
    list.add(item);
  }

  /** Closes a savepoint and all later ones, and keeps their changes. */
  void release(int savepoint) {
    while (frames.size() >= savepoint) {
      frames.removeLast().forEach(this::note);
    }
  }

  /** The savepoint stays open. */
  void rollBackTo(int savepoint) {
    release(savepoint + 1);
    frames.getLast().values().forEach(Runnable::run);
    frames.getLast().clear();
  }
}
