package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.keyspace.Footprint;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.DatabaseChange;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of all segments during one evaluation: its own changes over the {@link ReadSet}. A key
 * that has not been read yet counts as absent.
 *
 * <p>Keys are kept by <em>space</em>. Spaces 0 to 15 are the databases as they were at the start,
 * and each flush makes a new, empty one.
 */
final class SpanningHeads {
  private static final Entry REMOVED = Entry.tombstone(Version.ZERO, 0);
  private static final int DATABASE_CHANGES_MAX = 256;

  /** Receives a changed key with its head before and after. */
  interface ChangeVisitor {
    void visit(Key key, @Nullable Entry before, @Nullable Entry now);
  }

  private final ReadSet reads;
  private final SpanningPages pages;
  private final UndoLog undo;
  private final EvaluationBudget budget;
  private final SegmentLayout layout;

  /** By segment. In these keys the database is a space. */
  private final SortedMap<Integer, Map<DatabaseKey, Entry>> written = new TreeMap<>();

  private final List<DatabaseChange> databaseChanges = new ArrayList<>();
  private DatabaseMap spaces = DatabaseMap.INITIAL;

  SpanningHeads(
      ReadSet reads,
      SpanningPages pages,
      UndoLog undo,
      EvaluationBudget budget,
      SegmentLayout layout) {
    this.reads = reads;
    this.pages = pages;
    this.undo = undo;
    this.budget = budget;
    this.layout = layout;
  }

  int spaceOf(int database) {
    return (int) spaces.spaceOf(database);
  }

  static boolean isStored(int space) {
    return space < DatabaseMap.DATABASES;
  }

  @Nullable Entry get(int database, Key key) {
    int segment = layout.segmentOfKey(key.bytes());
    DatabaseKey name = new DatabaseKey(spaceOf(database), key);
    Entry entry = writtenIn(segment).get(name);
    if (entry == null) {
      Entry stored = stored(segment, name);
      entry = stored == null ? REMOVED : pages.importHead(segment, stored);
    }
    budget.chargeAccess((long) key.length() + entry.value().length);
    return entry.isTombstone() ? null : entry;
  }

  private @Nullable Entry stored(int segment, DatabaseKey name) {
    if (!isStored(name.database())) {
      return null;
    }
    if (!budget.require(reads.of(segment).needHead(name))) {
      budget.chargeGrowth(/* newEntry= */ true, name.key().length());
    }
    return reads.of(segment).head(name);
  }

  /** Sets or, with null, removes a key that {@link #get} was asked for. */
  void put(int database, Key key, @Nullable Entry head) {
    Entry entry = head == null ? REMOVED : head;
    Entry before =
        undo.put(
            writtenIn(layout.segmentOfKey(key.bytes())),
            new DatabaseKey(spaceOf(database), key),
            entry);
    budget.chargeAccess(entry.value().length);
    budget.chargeGrowth(
        before == null,
        (long) entry.value().length + (before == null ? key.length() : -before.value().length));
  }

  void flush(int database) {
    remap(spaces.flush(database, 0), DatabaseChange.newBuilder().setDatabase(database));
  }

  void swap(int first, int second) {
    remap(
        spaces.swap(first, second),
        DatabaseChange.newBuilder().setDatabase(first).setSwappedWith(second));
  }

  private void remap(DatabaseMap next, DatabaseChange.Builder change) {
    if (databaseChanges.size() == DATABASE_CHANGES_MAX) {
      throw new LimitExceededException(
          "a transaction can flush or swap at most " + DATABASE_CHANGES_MAX + " databases");
    }
    for (int segment = 0; segment < layout.segmentCount(); segment++) {
      budget.require(reads.of(segment).needWhole());
    }
    budget.charge(layout.segmentCount());
    DatabaseMap before = spaces;
    undo.note("spaces", () -> spaces = before);
    spaces = next;
    undo.append("database changes", databaseChanges, change.build());
  }

  void forEachChange(int segment, int space, ChangeVisitor visitor) {
    budget.charge(writtenIn(segment).size());
    writtenIn(segment)
        .forEach(
            (name, entry) -> {
              if (name.database() == space) {
                visitor.visit(
                    name.key(), stored(segment, name), entry.isTombstone() ? null : entry);
              }
            });
  }

  private Map<DatabaseKey, Entry> writtenIn(int segment) {
    return written.computeIfAbsent(segment, unused -> new LinkedHashMap<>());
  }

  /** The bytes that the changes add to all segments together; negative if they free more. */
  long growth() {
    long bytes = 0;
    for (int segment : reads.segments()) {
      for (Map.Entry<DatabaseKey, Entry> change : writtenIn(segment).entrySet()) {
        Key key = change.getKey().key();
        bytes += Footprint.of(key, change.getValue());
        bytes -= Footprint.of(key, stored(segment, change.getKey()));
      }
    }
    return bytes;
  }

  /** The changes of each segment that has any. */
  SortedMap<Integer, Changes> export() {
    SortedMap<Integer, Changes> all = new TreeMap<>();
    for (int segment : reads.segments()) {
      if (!databaseChanges.isEmpty() || !writtenIn(segment).isEmpty()) {
        all.put(segment, exportSegment(segment));
      }
    }
    return all;
  }

  private Changes exportSegment(int segment) {
    Changes.Builder changes = Changes.newBuilder().addAllDatabases(databaseChanges);
    writtenIn(segment)
        .forEach(
            (name, entry) -> {
              int database = spaces.databaseOf(name.database());
              if (isStored(name.database())) {
                changes.addKeys(exportKey(segment, name, entry));
              } else if (database >= 0) {
                changes.addKeysAfterFlush(
                    exportKey(segment, new DatabaseKey(database, name.key()), entry));
              }
            });
    Changes built = changes.build();
    WriteLimit.check(built);
    return built;
  }

  private KeyChange exportKey(int segment, DatabaseKey name, Entry entry) {
    budget.charge(1);
    KeyChange.Builder change = KeyChange.newBuilder().setName(Steps.encode(name));
    if (!entry.isTombstone()) {
      pages.exportHead(segment, entry, change);
    }
    return change.build();
  }
}
