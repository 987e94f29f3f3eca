package io.starling.node.keyspace;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.EventClass;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.hash.HashValue;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The removals that a primary makes by itself, on a {@link CommandView}. Takes stored keys. */
public final class Maintenance {
  /** Removing this much of a key or a value counts like visiting one entry. */
  private static final int KEY_BYTES_PER_VISIT = 128;

  private static final int VALUE_BYTES_PER_VISIT = 8_192;

  /** Bounds the write of {@link #expireFields}: each field changes up to three pages. */
  private static final int FIELDS_MAX = 256;

  private static final int FIELD_UNITS_MAX = 30_000;

  private final CommandView view;
  private final Overlay entries;
  private final Heads heads;

  Maintenance(CommandView view, Overlay entries, Heads heads) {
    this.view = view;
    this.entries = entries;
    this.heads = heads;
  }

  /** Removes a head if its deadline has passed. */
  public void expire(Key stored) {
    EntryHeader _ = heads.header(stored);
  }

  /** Removes a head if this time has reached its deadline; otherwise returns its header, if any. */
  public @Nullable EntryHeader expireAt(Key stored, long atMillis) {
    return heads.header(stored, atMillis);
  }

  /** When a key or its last field expires; {@link Long#MAX_VALUE} if never. */
  public long endMillis(Key stored, EntryHeader alive) {
    long end = alive.expires() ? alive.expireAtMillis() : Long.MAX_VALUE;
    if (!alive.hasExpiringFields() || heads.databaseOf(stored) < 0) {
      return end;
    }
    long last = FieldDeadlines.of(Objects.requireNonNull(entries.get(stored)).value()).lastMillis();
    return last == EntryHeader.NEVER ? end : Math.min(end, last);
  }

  /** Like {@link #expireAt}, but a key that stays does not count as used. */
  public @Nullable EntryHeader expireScanned(Key stored, long atMillis) {
    EntryHeader header = entries.peek(stored);
    return header == null || header.isVisibleAt(atMillis) ? header : expireAt(stored, atMillis);
  }

  /** Removes some expired fields of these hashes, with bounded work. */
  public void expireFields(List<Key> hashes) {
    for (Key stored : hashes) {
      int database = heads.databaseOf(stored);
      if (database < 0 || view.workUnits() > FIELD_UNITS_MAX) {
        continue;
      }
      view.setContext(view.context().withDatabase(database));
      int savepoint = view.savepoint();
      try {
        HashValue.reclaim(view, heads.clientKey(stored), FIELDS_MAX);
      } catch (RefusedException damaged) {
        // Commands on the hash report it. The other hashes must still expire.
        view.rollBackTo(savepoint);
      } finally {
        view.release(savepoint);
      }
    }
  }

  public boolean hasDeadlines() {
    return entries.tally(Census.ANY_SPACE).expiring() > 0;
  }

  /** Removes the heads that have expired at this time, as far as a bounded search finds them. */
  public void expireFound(long atMillis, int visitsMax) {
    SegmentCopy copy = entries.copy();
    List<Key> found = new ArrayList<>();
    long[] visits = {0};
    BiConsumer<Key, @Nullable EntryHeader> visit =
        (key, header) -> {
          if (++visits[0] <= visitsMax
              && header != null
              && header.isHead()
              && !header.isVisibleAt(atMillis)) {
            found.add(key);
            visits[0] +=
                key.length() / KEY_BYTES_PER_VISIT + header.valueLength() / VALUE_BYTES_PER_VISIT;
          }
        };
    entries.forEachChangedKey(key -> visit.accept(key, entries.peek(key)));
    for (int from = 0; from < ScanOrder.LEAF_COUNT && visits[0] < visitsMax; ) {
      int rank = copy.nextExpiredRank(from, atMillis);
      if (rank < from) {
        break;
      }
      copy.scanForExpiry(rank, (leaf, key, header, value) -> visit.accept(key, header));
      from = copy.runEnd(rank);
    }
    entries.budget().charge(visits[0]);
    found.forEach(stored -> expireAt(stored, atMillis));
  }

  /** Removes a head, and tells whether a database had it. One of a retired space goes silently. */
  public boolean evict(Key stored) {
    EntryHeader header = heads.header(stored);
    if (header == null) {
      return false;
    }
    heads.replace(stored, header, Change.REMOVAL);
    heads.announce(EventClass.EVICTED, "evicted", stored);
    return heads.databaseOf(stored) >= 0;
  }

  /** Frees one batch of queued pages, and returns the {@link ScanCost}; 0 if there are none. */
  public long freePages() {
    return new GarbageStack(entries).freeBatch();
  }
}
