package io.starling.node.keyspace;

import io.starling.antientropy.copy.KeyTally;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.CompressedString;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stored entries as one request sees them: its own changes, over the queued ones, over the
 * copy. Values are expanded, but a header that is read alone is the stored one. Knows nothing of
 * expiry or client keys.
 */
final class Overlay {
  private final SegmentCopy copy;
  private List<ChangeSet> queued;
  private final ChangeSet own = new ChangeSet();
  private final RequestBudget budget;
  private List<Key> touched = List.of();
  private @Nullable Savepoints savepoints;
  private @Nullable DatabaseMap databasesBefore;

  /** Written back, as by EXPIRE or RENAME, it keeps its stored form. */
  private byte @Nullable [] lastString;

  private byte @Nullable [] lastStringAsStored;

  Overlay(SegmentCopy copy, List<ChangeSet> queued, RequestBudget budget) {
    this.budget = budget;
    this.copy = copy;
    this.queued = queued;
  }

  SegmentCopy copy() {
    return copy;
  }

  ChangeSet own() {
    return own;
  }

  void assume(ChangeSet changes) {
    queued = new ArrayList<>(queued);
    queued.add(changes);
  }

  RequestBudget budget() {
    return budget;
  }

  /** Notes that the outcome depends on an entry, unless the request has written it itself. */
  void touch(Key key) {
    if (own.find(key) == null) {
      noteTouched(key);
    }
  }

  /** Most requests touch at most one entry, and need no array. */
  private void noteTouched(Key key) {
    if (touched.isEmpty()) {
      touched = List.of(key);
      return;
    }
    if (touched.size() == 1) {
      touched = new ArrayList<>(touched);
    }
    touched.add(key);
  }

  /** Shows each head that was touched or changed, some of them twice. */
  void forEachUsedHead(@Nullable Key except, Consumer<Key> visitor) {
    Consumer<Key> ifHead =
        key -> {
          if (StoredKeys.isHead(key) && !Objects.equals(key, except)) {
            visitor.accept(key);
          }
        };
    touched.forEach(ifHead);
    own.forEach((key, change) -> ifHead.accept(key));
  }

  List<Key> touched() {
    return touched;
  }

  /** The entry of a key; null if it has none or a tombstone. */
  @Nullable Entry get(Key key) {
    Change change = find(key);
    Entry entry = change == null ? read(key) : change.preview();
    budget.chargeAccess((long) key.length() + (entry == null ? 0 : entry.value().length));
    return entry == null || entry.isTombstone() ? null : entry;
  }

  private @Nullable Entry read(Key key) {
    Entry stored = copy.get(key);
    if (stored == null) {
      return null;
    }
    Entry entry = CompressedString.expand(stored);
    if (stored.header().isCompressed()
        || (stored.header().valueFlags() == ValueType.STRING.flags()
            && stored.value().length >= Compression.YES.bytesMin())) {
      lastString = entry.value();
      lastStringAsStored = stored.value();
    }
    return entry;
  }

  /** The value of a page; null if it has none. See {@link SegmentCopy#hotPage}. */
  byte @Nullable [] page(Key key, boolean hot) {
    Change change = find(key);
    byte[] bytes;
    if (change != null) {
      bytes = change.value();
    } else if (hot) {
      bytes = copy.hotPage(key);
    } else {
      Entry entry = copy.get(key);
      bytes = entry == null || entry.isTombstone() ? null : entry.value();
    }
    budget.chargeAccess((long) key.length() + (bytes == null ? 0 : bytes.length));
    return bytes;
  }

  @Nullable EntryHeader header(Key key) {
    budget.chargeAccess(key.length());
    return peek(key);
  }

  byte[] range(Key key, int from, int to) {
    budget.chargeAccess((long) key.length() + to - from);
    Change change = find(key);
    return change == null
        ? copy.expandedRange(key, from, to)
        : Arrays.copyOfRange(change.preview().value(), from, to);
  }

  /** The length of a value as clients see it. */
  int valueLength(Key key, EntryHeader header) {
    return copy.expandedLength(key, header);
  }

  /** Like {@link #header}, free of charge. */
  @Nullable EntryHeader peek(Key key) {
    EntryHeader header = headerBelow(queued.size() + 1, key);
    return header == null || header.isTombstone() ? null : header;
  }

  @SuppressWarnings("ReferenceEquality") // Values are never written to.
  void put(Key key, Change change) {
    long bytesBefore = own.bytes();
    Change before = own.put(key, change);
    if (lastString != null && lastStringAsStored != null && change.array() == lastString) {
      own.storeAs(key, lastString, lastStringAsStored);
    }
    if (savepoints != null) {
      savepoints.changed(key, before);
    }
    budget.chargeAccess(change.valueLength());
    budget.chargeGrowth(own, before == null, own.bytes() - bytesBefore);
  }

  /** Created on first use: a single command needs none. */
  Savepoints savepoints() {
    if (savepoints == null) {
      savepoints = new Savepoints(own);
    }
    return savepoints;
  }

  /** The latest change of a key that is not in the copy; null if there is none. */
  @Nullable Change find(Key key) {
    return findBelow(queued.size() + 1, key);
  }

  DatabaseMap databases() {
    DatabaseMap map = own.databases();
    if (map != null) {
      return map;
    }
    return databasesBefore == null ? databasesBefore() : databasesBefore;
  }

  void putDatabases(DatabaseMap databases) {
    put(StoredKeys.DATABASES, Change.system(databases.encode()));
  }

  /** The map without the request's own changes. */
  DatabaseMap databasesBefore() {
    if (databasesBefore != null) {
      return databasesBefore;
    }
    DatabaseMap map = null;
    for (int i = queued.size() - 1; i >= 0 && map == null; i--) {
      map = queued.get(i).databases();
    }
    if (map == null) {
      map = copy.census().databases();
    }
    // Only a floor brings the initial map back, and a reader of any key waits for that.
    if (map.isStored()) {
      noteTouched(StoredKeys.DATABASES);
    }
    databasesBefore = map;
    return map;
  }

  boolean mayHavePagedValues() {
    boolean may = own.mayHavePagedValues() || copy.census().hasPagedValues();
    for (int i = 0; i < queued.size() && !may; i++) {
      may = queued.get(i).mayHavePagedValues();
    }
    return may;
  }

  /** Counts the heads of a space, or of {@link Census#ANY_SPACE}. */
  KeyTally tally(long space) {
    KeyTally sum = new KeyTally();
    int first = afterLastFloor();
    if (first == 0) {
      copy.census().addTo(sum, space);
    }
    for (int i = first; i <= queued.size(); i++) {
      int index = i;
      layer(i).addTo(sum, space, key -> headerBelow(index, key));
    }
    return sum;
  }

  /** Whether no database has a key, no transaction has a record, and no layout is stored. */
  boolean holdsOnlyGarbage() {
    return IntStream.range(0, DatabaseMap.DATABASES)
            .allMatch(database -> tally(databases().spaceOf(database)).keys() == 0)
        && !mayHaveRecordsOrReceipts()
        && databases().layout() == null;
  }

  private boolean mayHaveRecordsOrReceipts() {
    boolean[] found = {
      copy.census().hasTransactionRecords() || !copy.census().receipts().isEmpty()
    };
    forEachChangedKey(
        key -> found[0] |= TransactionRecord.of(key) != null || StoredKeys.isReceipt(key));
    return found[0];
  }

  /** Whether a queued floor hides all that the copy holds. */
  boolean hidesCopy() {
    return afterLastFloor() > 0;
  }

  /** Shows each key that has a change, some of them several times. */
  void forEachChangedKey(Consumer<Key> visitor) {
    for (int i = afterLastFloor(); i <= queued.size(); i++) {
      budget.charge(layer(i).size());
      layer(i).forEach((key, change) -> visitor.accept(key));
    }
  }

  private int afterLastFloor() {
    int index = queued.size();
    while (index > 0 && !queued.get(index - 1).isFloor()) {
      index--;
    }
    return index;
  }

  private ChangeSet layer(int index) {
    return index == queued.size() ? own : queued.get(index);
  }

  private @Nullable Change findBelow(int layer, Key key) {
    Change change = null;
    for (int i = layer - 1; i >= 0 && change == null; i--) {
      change = layer(i).find(key);
    }
    return change;
  }

  private @Nullable EntryHeader headerBelow(int layer, Key key) {
    Change change = findBelow(layer, key);
    return change == null ? copy.header(key) : change.preview().header();
  }
}
