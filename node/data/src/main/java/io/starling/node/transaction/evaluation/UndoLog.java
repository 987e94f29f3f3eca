package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open savepoints of an evaluation. Each keeps one undo action for each thing that changed, up
 * to a limit. Commands check their arguments first, so few are refused after many changes.
 */
final class UndoLog {
  private static final class Frame {
    private final Map<Object, Runnable> undo = new LinkedHashMap<>();
    private long weight;
  }

  private final long weightMax;
  private final List<Frame> frames = new ArrayList<>();

  /**
   * @param weightMax of a savepoint, beyond which it cannot be rolled back
   */
  UndoLog(long weightMax) {
    this.weightMax = weightMax;
  }

  int open() {
    frames.add(new Frame());
    return frames.size();
  }

  /** Whether {@link #note} would keep anything. */
  boolean isRecording() {
    return !frames.isEmpty() && frames.getLast().weight <= weightMax;
  }

  /** Call this before changing {@code subject}. */
  void note(Object subject, Runnable undo) {
    note(subject, undo, 1);
  }

  void note(Object subject, Runnable undo, long weight) {
    if (isRecording() && frames.getLast().undo.putIfAbsent(subject, undo) == null) {
      addWeight(weight);
    }
  }

  private void addWeight(long weight) {
    frames.getLast().weight += weight;
    if (!isRecording()) {
      frames.getLast().undo.clear();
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
      Frame closed = frames.removeLast();
      if (isRecording()) {
        closed.undo.forEach(frames.getLast().undo::putIfAbsent);
        addWeight(closed.weight);
      }
    }
  }

  /** The savepoint stays open. */
  void rollBackTo(int savepoint) {
    release(savepoint + 1);
    if (!isRecording()) {
      throw new LimitExceededException(
          "a command failed after too many changes to undo; nothing was changed");
    }
    Frame frame = frames.getLast();
    frame.undo.values().forEach(Runnable::run);
    frame.undo.clear();
    frame.weight = 0;
  }
}
