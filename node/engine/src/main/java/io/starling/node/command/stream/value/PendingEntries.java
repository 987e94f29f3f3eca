package io.starling.node.command.stream.value;

import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeEditor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pending entries of a group, by ID and by consumer. */
public final class PendingEntries {
  /** How many entries are on the heap at once. */
  public static final int STEP = 1_024;

  private final Section byId;
  private final LongFunction<Section> byConsumer;

  PendingEntries(Section byId, LongFunction<Section> byConsumer) {
    this.byId = byId;
    this.byConsumer = byConsumer;
  }

  public int size() {
    return byId.size();
  }

  public int countOf(GroupConsumer owner) {
    return byConsumer.apply(owner.number()).size();
  }

  /** The ID with an existing rank. */
  public StreamId idAt(int rank) {
    return StreamId.ofKey(byId.keyAt(rank));
  }

  public @Nullable PendingEntry get(StreamId id) {
    byte[] stored = byId.get(id.key());
    return stored == null ? null : PendingEntry.decode(id, stored);
  }

  /**
   * The first {@code limit} in a range, of one consumer or, for null, of all. They are read in
   * steps, and an entry that has been returned may be changed meanwhile.
   */
  public Iterable<PendingEntry> scan(@Nullable GroupConsumer owner, IdRange range, long limit) {
    return scan(owner, range, limit, entry -> true);
  }

  /** The same, of those that pass a test. */
  public Iterable<PendingEntry> scan(
      @Nullable GroupConsumer owner, IdRange range, long limit, Predicate<PendingEntry> wanted) {
    return () ->
        new Iterator<>() {
          private Iterator<PendingEntry> step = Collections.emptyIterator();
          private IdRange rest = range;
          private long left = limit;

          @Override
          public boolean hasNext() {
            if (!step.hasNext() && left > 0) {
              List<PendingEntry> found = list(owner, rest, Math.min(left, STEP), wanted);
              step = found.iterator();
              left =
                  found.size() < STEP || found.getLast().id().equals(StreamId.MAX)
                      ? 0
                      : left - STEP;
              rest = left > 0 ? new IdRange(found.getLast().id().next(), range.last()) : rest;
            }
            return step.hasNext();
          }

          @Override
          public PendingEntry next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return step.next();
          }
        };
  }

  private List<PendingEntry> list(
      @Nullable GroupConsumer owner, IdRange range, long limit, Predicate<PendingEntry> wanted) {
    List<PendingEntry> found = new ArrayList<>();
    Section section = owner == null ? byId : byConsumer.apply(owner.number());
    section.visit(
        range.first().key(),
        (key, stored) -> {
          StreamId id = StreamId.ofKey(key);
          if (found.size() >= limit || !range.contains(id)) {
            return false;
          }
          PendingEntry entry =
              owner == null ? PendingEntry.decode(id, stored) : Objects.requireNonNull(get(id));
          if (wanted.test(entry)) {
            found.add(entry);
          }
          return true;
        });
    return found;
  }

  /** Adds or replaces an entry, and takes it from its previous owner. */
  public void put(PendingEntry entry) {
    byte[] key = entry.id().key();
    PendingEntry old = get(entry.id());
    if (old != null && old.consumer() != entry.consumer()) {
      byConsumer.apply(old.consumer()).remove(key);
    }
    byConsumer.apply(entry.consumer()).put(key, Tree.EMPTY);
    byId.put(key, entry.encode());
  }

  /** Like {@link #put}, for entries of one consumer in the order of their IDs. */
  public void putAll(GroupConsumer owner, List<PendingEntry> entries) {
    TreeEditor editor = byId.editor();
    List<PendingEntry> taken = new ArrayList<>();
    for (PendingEntry entry : entries) {
      byte[] key = byId.prefixed(entry.id().key());
      byte[] stored = editor.get(key);
      if (stored != null) {
        taken.add(PendingEntry.decode(entry.id(), stored));
      }
      editor.put(key, entry.encode());
    }
    taken.forEach(old -> editor.remove(byConsumer.apply(old.consumer()).prefixed(old.id().key())));
    Section owned = byConsumer.apply(owner.number());
    entries.forEach(entry -> editor.put(owned.prefixed(entry.id().key()), Tree.EMPTY));
    editor.finish();
  }

  /** Returns whether the ID was pending. */
  public boolean remove(StreamId id) {
    PendingEntry old = get(id);
    if (old != null) {
      byId.remove(id.key());
      byConsumer.apply(old.consumer()).remove(id.key());
    }
    return old != null;
  }

  int removeAllOf(GroupConsumer owner) {
    Section owned = byConsumer.apply(owner.number());
    int count = owned.size();
    TreeEditor editor = byId.editor();
    for (int left = count; left > 0; left -= STEP) {
      List<byte[]> keys = new ArrayList<>();
      owned.visit(Tree.EMPTY, (key, _) -> keys.add(byId.prefixed(key)) && keys.size() < STEP);
      keys.forEach(editor::remove);
      editor.finish();
      owned.removeAtMost(STEP);
    }
    return count;
  }
}
