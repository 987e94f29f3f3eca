package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.Footprint;
import io.starling.node.transaction.proto.TransactionProto.Changes.DatabaseChange;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys of all segments during one evaluation: its own changes over the {@link ReadSet}. A key
 * that has not been read yet counts as absent.
 *
 * <p>Keys are kept by <em>space</em>. Spaces 0 to 15 are the databases as they were at the start,
 * and each flush makes a new, empty one.
 */
final class SpanningHeads {
  private static final byte[] NO_VALUE = {};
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
  private final Map<Integer, HeadTable> written = new LinkedHashMap<>();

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
    HeadTable changed = writtenIn(segment);
    int position = changed.find(name);
    Entry entry =
        changed.hasHead(position) || !isStored(name.database())
            ? changed.entryAt(position)
            : pages.importHead(segment, read(segment, name, /* withValue= */ true).entry(name));
    budget.chargeAccess((long) key.length() + entry.value().length);
    return entry.isTombstone() ? null : entry;
  }

  /** Needs no value. */
  @Nullable EntryHeader header(int database, Key key) {
    int segment = segmentOf(database, key);
    DatabaseKey name = new DatabaseKey(spaceOf(database), key);
    budget.chargeAccess(key.length());
    HeadTable changed = writtenIn(segment);
    int position = changed.find(name);
    return changed.hasHead(position) ? changed.headerAt(position) : storedHeader(segment, name);
  }

  private @Nullable EntryHeader storedHeader(int segment, DatabaseKey name) {
    return isStored(name.database())
        ? read(segment, name, /* withValue= */ false).header(name)
        : null;
  }

  /** The pages that a key had before the transaction; null if none. */
  @Nullable PageExtent storedPages(int segment, DatabaseKey name) {
    EntryHeader header = storedHeader(segment, name);
    return header == null || !header.isPaged() ? null : PageExtent.ofHead(pagedHead(segment, name));
  }

  /** The head of a paged value always comes with its lock. */
  private byte[] pagedHead(int segment, DatabaseKey name) {
    return reads.of(segment).heads().entry(name).value();
  }

  private HeadReads read(int segment, DatabaseKey name, boolean withValue) {
    HeadReads known = reads.of(segment).heads();
    if (!budget.require(() -> known.need(name, withValue))) {
      budget.chargeGrowth(/* newEntry= */ true, name.key().length());
    }
    return known;
  }

  /** Sets or, with null, removes a key whose header was asked for. */
  void put(int database, Key key, @Nullable Entry head) {
    Entry entry = head == null ? HeadTable.REMOVED : head;
    DatabaseKey name = new DatabaseKey(spaceOf(database), key);
    HeadTable changed = writtenIn(segmentOf(database, key));
    int position = changed.add(name);
    Entry before = changed.hasHead(position) ? changed.entryAt(position) : null;
    undo.note(name, () -> changed.set(position, before));
    long bytesBefore = changed.valueBytes();
    changed.set(position, entry);
    budget.chargeAccess(entry.value().length);
    budget.chargeGrowth(
        before == null, changed.valueBytes() - bytesBefore + (before == null ? key.length() : 0));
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
    budget.charge(writtenIn(segment).headCount());
    writtenIn(segment)
        .forEach((name, entry) -> {
          if (name.database() == space) {
            visitor.visit(
                name.key(), storedHeader(segment, name), entry.isTombstone() ? null : entry);
          }
        });
  }

  private HeadTable writtenIn(int segment) {
    return written.computeIfAbsent(segment, _ -> new HeadTable());
  }

  /** The bytes that the changes add to all segments together; negative if they free more. */
  long growth() {
    long[] bytes = {0};
    for (int segment : reads.segments()) {
      writtenIn(segment)
          .forEach((name, entry) ->
              bytes[0] += Footprint.of(name.key(), entry) - storedBytes(segment, name));
    }
    return bytes[0];
  }

  private long storedBytes(int segment, DatabaseKey name) {
    EntryHeader old = storedHeader(segment, name);
    return old == null
        ? 0
        : Footprint.of(name.key(), old, old.isPaged() ? pagedHead(segment, name) : NO_VALUE);
  }

  /** In ascending order. */
  List<Integer> changedSegments() {
    return reads.segments().stream()
        .filter(segment -> !databaseChanges.isEmpty() || writtenIn(segment).headCount() > 0)
        .toList();
  }

  List<DatabaseChange> databaseChanges() {
    return databaseChanges;
  }

  /** Shows the changes of keys that come before the database changes, or after them. */
  void export(int segment, boolean afterFlush, Exporter exporter) {
    writtenIn(segment)
        .forEach((name, entry) -> {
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
