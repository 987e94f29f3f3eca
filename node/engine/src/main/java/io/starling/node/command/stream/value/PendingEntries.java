package io.starling.node.command.stream.value;

import io.starling.node.command.paged.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pending entries of a group, by ID and by consumer. */
public final class PendingEntries {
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

  /** The first {@code limit} in a range, of one consumer or, for null, of all. */
  public List<PendingEntry> list(@Nullable GroupConsumer owner, IdRange range, long limit) {
    return list(owner, range, limit, entry -> true);
  }

  /** The same, of those that pass a test. */
  public List<PendingEntry> list(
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
    List<byte[]> keys = owned.toList((key, unused) -> key);
    keys.forEach(byId::remove);
    owned.clear();
    return keys.size();
  }
}
