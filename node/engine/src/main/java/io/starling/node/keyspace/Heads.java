package io.starling.node.keyspace;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.KeyTally;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView.ScanStep;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.ErrorCode;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The heads of a segment during one request, and the events about them. Every value that ends, by a
 * command, expiry, eviction or a flush, passes {@link #replace}, which queues its pages for
 * freeing.
 *
 * <p>An expired key that is touched is removed, even by a read or a refused command: once a client
 * was told that it is gone, no primary with another wall clock may show it again.
 */
final class Heads {
  static final int ALL_DATABASES = (1 << DatabaseMap.DATABASES) - 1;

  private static final int EFFECT_UNITS = 4;

  /** Lets the effects of one request hold at most 32 MB. */
  private static final int EFFECT_BYTES_PER_UNIT = 16;

  /** Sweeping a retired space costs a scan, however few keys it has. */
  private static final int FLUSH_UNITS = 1_000;

  private final Overlay entries;
  private final CommandServices services;
  private final boolean hasSpaces;
  private final long wallMillis;
  private final BooleanSupplier mayRemove;
  private @Nullable SegmentLayout layout;
  private List<Effect> effects = List.of();
  private List<Key> expired = List.of();
  private int expiredFields;
  private int replacedDatabases;

  Heads(Overlay entries, ViewSource source, long wallMillis, BooleanSupplier mayRemove) {
    this.entries = entries;
    this.services = source.services();
    this.hasSpaces = source.featureLevel() >= FeatureLevel.DATA_TYPES;
    this.wallMillis = wallMillis;
    this.mayRemove = mayRemove;
  }

  boolean hasSpaces() {
    return hasSpaces;
  }

  long wallMillis() {
    return wallMillis;
  }

  /** As stored before the request. */
  SegmentLayout layout() {
    if (layout == null) {
      SegmentLayout stored = entries.databasesBefore().layout();
      layout = stored == null ? services.layouts().get().founding() : stored;
    }
    return layout;
  }

  void requireSpaces() {
    if (!hasSpaces) {
      throw new RefusedException(
          ErrorCode.TRYAGAIN, "this segment has only database 0 until it reaches feature level 2");
    }
  }

  long spaceOf(int database) {
    if (database != 0) {
      requireSpaces();
    }
    return hasSpaces ? entries.databases().spaceOf(database) : Census.ANY_SPACE;
  }

  Key storedKey(int database, Key key) {
    if (database == DatabaseMap.STAGING_DATABASE) {
      return stagedKey(key);
    }
    long space = spaceOf(database);
    return hasSpaces ? StoredKeys.head(space, key) : key;
  }

  Key stagedKey(Key key) {
    requireSpaces();
    return StoredKeys.head(DatabaseMap.STAGING_SPACE, key);
  }

  Key clientKey(Key stored) {
    return hasSpaces ? StoredKeys.clientKeyOf(stored) : stored;
  }

  /** The database of a stored key; -1 for a page, a system entry or a retired head. */
  int databaseOf(Key stored) {
    if (!hasSpaces) {
      return 0;
    }
    return StoredKeys.isHead(stored)
        ? entries.databases().databaseOf(StoredKeys.spaceOf(stored))
        : -1;
  }

  /** Counts the keys of a database. */
  KeyTally tally(int database) {
    entries.budget().charge(1 + 2L * entries.own().size());
    return entries.tally(spaceOf(database));
  }

  /** Gives an empty space to those databases of a bit mask that have keys. */
  void flush(int databases) {
    entries.budget().charge(FLUSH_UNITS);
    for (int database = 0; database < DatabaseMap.DATABASES; database++) {
      if ((databases & (1 << database)) != 0 && tally(database).keys() > 0 && hasSpaces) {
        retire(database);
      }
    }
    replacedDatabases |= databases;
  }

  void swap(int first, int second) {
    if (first != second && tally(first).keys() + tally(second).keys() > 0) {
      entries.putDatabases(entries.databases().swap(first, second));
      replacedDatabases |= (1 << first) | (1 << second);
    }
  }

  /** A bit for each database that was flushed or swapped. */
  int replacedDatabases() {
    return replacedDatabases;
  }

  /** A flush that leaves no key in any database becomes a floor, which frees everything at once. */
  void finish() {
    if (replacedDatabases != 0
        && (!hasSpaces || (entries.holdsOnlyGarbage() && !entries.copy().snapshots().any()))) {
      entries.own().becomeFloor();
      replacedDatabases = ALL_DATABASES;
    }
  }

  private void retire(int database) {
    entries.putDatabases(
        entries.databases().flush(database, entries.copy().census().highestSpace()));
  }

  void forEachChangedKey(ChangedKeys visitor) {
    entries
        .own()
        .forEach((stored, change) -> {
          int database = databaseOf(stored);
          if (database >= 0) {
            visitor.changed(database, clientKey(stored), change.isRemoval());
          }
        });
  }

  ScanStep scan(int database, long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    BiPredicate<Key, EntryHeader> filter =
        (key, header) ->
            header.isVisibleAt(wallMillis) && wanted.test(clientKey(key), header.type());
    ScanStep step = new SpaceScan(entries, spaceOf(database), filter).from(cursor, count);
    return new ScanStep(step.keys().stream().map(this::clientKey).toList(), step.nextCursor());
  }

  @Nullable Entry get(Key stored) {
    entries.touch(stored);
    Entry entry = entries.get(stored);
    return entry != null && isVisible(stored, entry.header(), wallMillis) ? entry : null;
  }

  @Nullable EntryHeader header(Key stored) {
    return header(stored, wallMillis);
  }

  @Nullable EntryHeader header(Key stored, long atMillis) {
    entries.touch(stored);
    EntryHeader header = entries.header(stored);
    return header != null && isVisible(stored, header, atMillis) ? header : null;
  }

  private boolean isVisible(Key stored, EntryHeader header, long atMillis) {
    boolean visible = header.isVisibleAt(atMillis);
    if (!visible && mayRemove.getAsBoolean()) {
      expire(stored, header);
    }
    return visible && !(header.hasExpiringFields() && hasLostAllFields(stored, header, atMillis));
  }

  /**
   * Such a hash ends as a whole, like an expired key. One that is being loaded may get more fields.
   */
  private boolean hasLostAllFields(Key stored, EntryHeader header, long atMillis) {
    FieldDeadlines deadlines =
        FieldDeadlines.of(Objects.requireNonNull(entries.get(stored)).value());
    boolean lost = deadlines.haveAllPassed(atMillis) && databaseOf(stored) >= 0;
    if (lost && mayRemove()) {
      replace(stored, header, Change.REMOVAL);
      expired = append(expired, stored);
      countExpiredFields(deadlines.fields());
      announce(EventClass.HASH, "hexpired", stored);
      announce(EventClass.GENERIC, "del", stored);
    }
    return lost;
  }

  boolean mayRemove() {
    return mayRemove.getAsBoolean();
  }

  void countExpiredFields(int count) {
    expiredFields += count;
  }

  int expiredFields() {
    return expiredFields;
  }

  void expire(Key stored, EntryHeader header) {
    replace(stored, header, Change.REMOVAL);
    if (databaseOf(stored) >= 0) {
      expired = append(expired, stored);
      announce(EventClass.EXPIRED, "expired", stored);
    }
  }

  /** Emits the events that precede a write. Looks the key up only if they are wanted. */
  void beforeWrite(Key stored) {
    if ((services.notifies(EventClass.NEW_KEY) || services.notifies(EventClass.EXPIRED))
        && header(stored) == null) {
      announce(EventClass.NEW_KEY, "new", stored);
    }
  }

  @Nullable EntryHeader peek(Key stored) {
    EntryHeader header = entries.peek(stored);
    return header != null && header.isVisibleAt(wallMillis) ? header : null;
  }

  /** Looks the old head up only if it may have pages. */
  void overwrite(Key stored, Change change) {
    beforeWrite(stored);
    replace(stored, entries.mayHavePagedValues() ? entries.header(stored) : null, change);
  }

  /**
   * Ends a value.
   *
   * @param old its header; may be null unless it is paged
   */
  void replace(Key stored, @Nullable EntryHeader old, Change change) {
    if (old != null && old.isPaged()) {
      new GarbageStack(entries)
          .push(PageExtent.ofHead(Objects.requireNonNull(entries.get(stored)).value()));
    }
    entries.put(stored, change);
  }

  void announce(EventClass eventClass, String event, Key stored) {
    if (services.notifies(eventClass) && databaseOf(stored) >= 0) {
      emit(new Effect.KeyEvent(eventClass, event, databaseOf(stored), clientKey(stored)));
    }
  }

  void emit(Effect effect) {
    int bytes =
        switch (effect) {
          case Effect.KeyEvent event -> event.key().length();
          case Effect.Publication it -> it.channel().length + it.message().length;
          case Effect.Block block -> 0;
        };
    entries.budget().charge((long) EFFECT_UNITS + bytes / EFFECT_BYTES_PER_UNIT);
    effects = append(effects, effect);
  }

  List<Effect> effects() {
    return effects;
  }

  int expiredKeys() {
    return expired.size();
  }

  /** 0 stands for the start of the request. */
  int savepoint() {
    return entries.own().isEmpty() && effects.isEmpty() && replacedDatabases == 0
        ? 0
        : entries
            .savepoints()
            .open(new Savepoints.Mark(effects.size(), expired.size(), replacedDatabases));
  }

  /** Also removes again the expired keys that came back. */
  void rollBackTo(int savepoint) {
    Savepoints.Mark mark = entries.savepoints().rollBackTo(savepoint);
    replacedDatabases = mark.replacedDatabases();
    if (effects.size() > mark.effects()) {
      effects.subList(mark.effects(), effects.size()).clear();
    }
    if (expired.size() > mark.expiredKeys()) {
      List<Key> undone = expired.subList(mark.expiredKeys(), expired.size());
      List<Key> again = entries.budget().isExceeded() ? List.of() : List.copyOf(undone);
      undone.clear();
      entries.budget().withoutLimit(() -> again.forEach(this::header));
    }
  }

  /** The lists start out shared and immutable, since most requests add nothing. */
  private static <T> List<T> append(List<T> list, T item) {
    List<T> grown = list.isEmpty() ? new ArrayList<>() : list;
    grown.add(item);
    return grown;
  }
}
