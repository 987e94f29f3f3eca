package io.starling.node.keyspace;

import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open savepoints of a request, numbered from 1. Each keeps one earlier change per key, so a
 * script that rewrites a value a million times holds one old image of it per level of nesting.
 */
final class Savepoints {
  /** The state of a view besides its changes. */
  record Mark(int effects, int expiredKeys, int replacedDatabases) {
    static final Mark START = new Mark(0, 0, 0);
  }

  private record Undo(@Nullable Change before) {}

  private record Frame(Mark mark, Map<Key, Undo> undo) {}

  private final ChangeSet changes;
  private final List<Frame> frames = new ArrayList<>();

  Savepoints(ChangeSet changes) {
    this.changes = changes;
  }

  int open(Mark mark) {
    frames.add(new Frame(mark, new LinkedHashMap<>()));
    return frames.size();
  }

  void changed(Key key, @Nullable Change before) {
    if (!frames.isEmpty()) {
      frames.getLast().undo.putIfAbsent(key, new Undo(before));
    }
  }

  /** Closes a savepoint and all later ones, and keeps their changes. */
  void release(int savepoint) {
    while (frames.size() >= savepoint) {
      frames.removeLast().undo.forEach((key, undo) -> changed(key, undo.before));
    }
  }

  /** Undoes the changes since a savepoint, which stays open; 0 is the start of the request. */
  Mark rollBackTo(int savepoint) {
    if (savepoint == 0) {
      frames.clear();
      changes.clear();
      return Mark.START;
    }
    release(savepoint + 1);
    Frame frame = frames.get(savepoint - 1);
    frame.undo.forEach((key, undo) -> changes.put(key, undo.before));
    frame.undo.clear();
    return frame.mark;
  }
}
