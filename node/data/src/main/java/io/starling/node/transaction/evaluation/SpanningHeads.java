package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.Footprint;
import io.starling.node.transaction.proto.TransactionProto.Changes.DatabaseChange;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    void visit(Key key, @Nullable EntryHeader before, @Nullable Entry now);
  }

  /** Receives a changed key with its new head, or null for a removal. */
  interface Exporter {
    void export(DatabaseKey name, @Nullable Entry head);
  }

  private final ReadSet reads;
  private final TransactionPages pages;
  private final UndoLog undo;
  private final EvaluationBudget budget;
  private final SegmentLayout layout;

  /** By segment. In these keys the database is a space. */
  private final SortedMap<Integer, Map<DatabaseKey, Entry>> written = new TreeMap<>();

  private final List<DatabaseChange> databaseChanges = new ArrayList<>();
  private DatabaseMap spaces = DatabaseMap.INITIAL;
  private int stagingSegment;

  SpanningHeads(
      ReadSet reads,
      TransactionPages pages,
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
    return database == DatabaseMap.STAGING_DATABASE ? database : (int) spaces.spaceOf(database);
  }

  /** Keys of the staging space belong to this segment, whatever their names. */
  void stageIn(int segment) {
    stagingSegment = segment;
  }

  private int segmentOf(int database, Key key) {
    return database == DatabaseMap.STAGING_DATABASE
        ? stagingSegment
        : layout.segmentOfKey(key.bytes());
  }

  static boolean isStored(int space) {
    return space < DatabaseMap.DATABASES || space == DatabaseMap.STAGING_DATABASE;
  }

  @Nullable Entry get(int database, Key key) {
    int segment = segmentOf(database, key);
    DatabaseKey name = new DatabaseKey(spaceOf(database), key);
    Entry entry = writtenIn(segment).get(name);
    if (entry == null) {
      SegmentReads.Known stored = stored(segment, name, /* withValue= */ true);
      entry = stored == null ? REMOVED : pages.importHead(segment, entryOf(stored));
    }
    budget.chargeAccess((long) key.length() + entry.value().length);
    return entry.isTombstone() ? null : entry;
  }

  /** A value that is still missing is guessed as zeros, which agrees with its header. */
  private static Entry entryOf(SegmentReads.Known stored) {
    byte[] value = stored.value();
    return new Entry(
        stored.header(), value == null ? new byte[stored.header().valueLength()] : value);
  }

  /** Needs no value. */
  @Nullable EntryHeader header(int database, Key key) {
    int segment = segmentOf(database, key);
    DatabaseKey name = new DatabaseKey(spaceOf(database), key);
    budget.chargeAccess(key.length());
    Entry entry = writtenIn(segment).get(name);
    if (entry != null) {
      return entry.isTombstone() ? null : entry.header();
    }
    return storedHeader(segment, name);
  }

  private @Nullable EntryHeader storedHeader(int segment, DatabaseKey name) {
    SegmentReads.Known stored = stored(segment, name, /* withValue= */ false);
    return stored == null ? null : stored.header();
  }

  /** The pages that a key had before the transaction; null if none. */
  @Nullable PageExtent storedPages(int segment, DatabaseKey name) {
    SegmentReads.Known stored = stored(segment, name, /* withValue= */ false);
    return stored == null || !stored.header().isPaged()
        ? null
        : PageExtent.ofHead(Objects.requireNonNull(stored.value()));
  }

  private SegmentReads.@Nullable Known stored(int segment, DatabaseKey name, boolean withValue) {
    if (!isStored(name.database())) {
      return null;
    }
    SegmentReads known = reads.of(segment);
    if (!budget.require(() -> withValue ? known.needValue(name) : known.needHead(name))) {
      budget.chargeGrowth(/* newEntry= */ true, name.key().length());
    }
    return known.head(name);
  }

  /** Sets or, with null, removes a key whose header was asked for. */
  void put(int database, Key key, @Nullable Entry head) {
    Entry entry = head == null ? REMOVED : head;
    Entry before =
        undo.put(
            writtenIn(segmentOf(database, key)), new DatabaseKey(spaceOf(database), key), entry);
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
    budget.require(this::needAllSegments);
    budget.charge(layout.segmentCount());
    DatabaseMap before = spaces;
    undo.note("spaces", () -> spaces = before);
    spaces = next;
    undo.append("database changes", databaseChanges, change.build());
  }

  private boolean needAllSegments() {
    boolean held = true;
    for (int segment = 0; segment < layout.segmentCount(); segment++) {
      held &= reads.of(segment).needWhole();
    }
    return held;
  }

  void forEachChange(int segment, int space, ChangeVisitor visitor) {
    budget.charge(writtenIn(segment).size());
    writtenIn(segment)
        .forEach(
            (name, entry) -> {
              if (name.database() == space) {
                visitor.visit(
                    name.key(), storedHeader(segment, name), entry.isTombstone() ? null : entry);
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
        SegmentReads.Known old = stored(segment, change.getKey(), /* withValue= */ false);
        if (old != null) {
          bytes -=
              Footprint.of(
                  key, old.header(), Objects.requireNonNullElse(old.value(), REMOVED.value()));
        }
      }
    }
    return bytes;
  }

  /** In ascending order. */
  List<Integer> changedSegments() {
    return reads.segments().stream()
        .filter(segment -> !databaseChanges.isEmpty() || !writtenIn(segment).isEmpty())
        .toList();
  }

  List<DatabaseChange> databaseChanges() {
    return databaseChanges;
  }

  /** Shows the changes of keys that come before the database changes, or after them. */
  void export(int segment, boolean afterFlush, Exporter exporter) {
    writtenIn(segment)
        .forEach(
            (name, entry) -> {
              Entry head = entry.isTombstone() ? null : entry;
              int database = spaces.databaseOf(name.database());
              if (!afterFlush && isStored(name.database())) {
                exporter.export(name, head);
              } else if (afterFlush && !isStored(name.database()) && database >= 0) {
                exporter.export(new DatabaseKey(database, name.key()), head);
              }
            });
  }
}
