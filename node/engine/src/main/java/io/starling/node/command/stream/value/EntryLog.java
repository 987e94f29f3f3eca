package io.starling.node.command.stream.value;

import io.starling.node.command.CommandServices;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeSlice;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a stream, by ID.
 *
 * <p>Consecutive entries form a run, the counterpart of a node in Redis. A second tree maps the ID
 * that began each run to the field names of that entry; entries with the same names omit them.
 * Every run has at least one entry.
 */
public final class EntryLog {
  /** Numbers of the value: what was added to the last run. No entries means that it is closed. */
  private static final int RUN_ENTRIES = 0;

  private static final int RUN_BYTES = 1;

  /** Roughly what Redis adds to an entry, so that runs end about where its nodes do. */
  private static final int ENTRY_OVERHEAD_BYTES = 8;

  /** The work of turning an entry into a reply, besides one unit for each name and value. */
  private static final long DECODE_UNITS = 8;

  private final PagedValue value;
  private final Tree entries;
  private final Tree runs;

  EntryLog(PagedValue value) {
    this.value = value;
    this.entries = value.tree(0);
    this.runs = value.tree(1);
  }

  public int size() {
    return entries.size();
  }

  public int runCount() {
    return runs.size();
  }

  /** The IDs that belong to the run with an existing rank. */
  public IdRange idsOfRun(int rank) {
    return idsFrom(runs.at(rank));
  }

  /** Moves the cursor on to the next run. */
  private static IdRange idsFrom(Cursor run) {
    StreamId start = StreamId.ofKey(run.key());
    run.next();
    return new IdRange(start, run.isValid() ? StreamId.ofKey(run.key()).previous() : StreamId.MAX);
  }

  /** The lowest ID; 0-0 if there is no entry. */
  public StreamId firstId() {
    return size() == 0 ? StreamId.MIN : StreamId.ofKey(entries.at(0).key());
  }

  /** The highest ID; 0-0 if there is no entry. */
  public StreamId lastId() {
    return size() == 0 ? StreamId.MIN : StreamId.ofKey(entries.at(size() - 1L).key());
  }

  public int countBelow(StreamId id) {
    return entries.rankOf(id.key());
  }

  public boolean contains(StreamId id) {
    return entries.find(id.key()) != null;
  }

  public @Nullable StreamEntry get(StreamId id) {
    Cursor item = entries.find(id.key());
    return item == null ? null : new Decoder().decode(id, item.value());
  }

  /** Visits at most {@code limit} entries between two IDs, both included. */
  public void forEach(IdRange range, boolean reverse, long limit, Consumer<StreamEntry> visitor) {
    Cursor item = entries.seek(reverse ? range.last().keyAbove() : range.first().key());
    if (reverse) {
      item.previous();
    }
    Decoder decoder = new Decoder();
    for (long left = limit; left > 0 && item.isValid(); left--, item.move(!reverse)) {
      StreamId id = StreamId.ofKey(item.key());
      if (!range.contains(id)) {
        return;
      }
      visitor.accept(decoder.decode(id, item.value()));
    }
  }

  void append(StreamEntry entry, CommandServices services) {
    value.charge(entry.fields().size());
    byte[] key = entry.id().key();
    byte[] names = EntryCodec.names(value.view(), entry.fields());
    byte[] stored = EntryCodec.values(value.view(), entry.fields());
    if (beginsRun(names.length + stored.length, services)) {
      runs.put(key, names);
      value.setNumber(RUN_ENTRIES, 0);
      value.setNumber(RUN_BYTES, names.length);
    } else {
      Cursor run = runs.at(runs.size() - 1L);
      if (run.valueLength() != names.length || !Arrays.equals(run.value(), names)) {
        stored = EntryCodec.namesAndValues(value.view(), entry.fields());
      }
    }
    entries.put(key, stored);
    value.setNumber(RUN_ENTRIES, value.number(RUN_ENTRIES) + 1);
    value.setNumber(RUN_BYTES, value.number(RUN_BYTES) + stored.length + ENTRY_OVERHEAD_BYTES);
  }

  private boolean beginsRun(int entryBytes, CommandServices services) {
    long entriesMax = services.encoding(EncodingParameter.STREAM_NODE_MAX_ENTRIES);
    long bytesMax = services.encoding(EncodingParameter.STREAM_NODE_MAX_BYTES);
    return runs.size() == 0
        || value.number(RUN_ENTRIES) == 0
        || (entriesMax > 0 && value.number(RUN_ENTRIES) >= entriesMax)
        || (bytesMax > 0 && value.number(RUN_BYTES) + entryBytes >= bytesMax);
  }

  boolean delete(StreamId id) {
    if (!entries.remove(id.key())) {
      return false;
    }
    int run = runOf(id).rank();
    if (entriesBeforeRun(run) == entriesBeforeRun(run + 1)) {
      removeRuns(run, 1);
    }
    return true;
  }

  /** How many of the oldest entries, at most {@code count}, form whole runs. */
  public int inWholeRuns(int count) {
    return count == 0 ? 0 : entriesBeforeRun(runsWithin(count));
  }

  void removeOldest(int count) {
    int wholeRuns = runsWithin(count);
    entries.removeRange(0, count);
    removeRuns(0, wholeRuns);
  }

  /** What {@link #removeOldest} would leave of each tree, in their order. */
  List<TreeSlice> withoutOldest(int count) {
    return List.of(
        TreeSlice.startingAt(entries, count), TreeSlice.startingAt(runs, runsWithin(count)));
  }

  private int runsWithin(int oldest) {
    return oldest == size() ? runs.size() : runOf(StreamId.ofKey(entries.at(oldest).key())).rank();
  }

  private void removeRuns(int first, int count) {
    if (first + count == runs.size()) {
      value.setNumber(RUN_ENTRIES, 0);
    }
    runs.removeRange(first, count);
  }

  private Cursor runOf(StreamId id) {
    Cursor run = runs.seek(id.keyAbove());
    run.previous();
    return run;
  }

  private int entriesBeforeRun(int run) {
    return run == runs.size() ? size() : entries.rankOf(runs.at(run).key());
  }

  /** Keeps the field names of the run that it last needed. */
  private final class Decoder {
    private IdRange covered = new IdRange(StreamId.MAX, StreamId.MIN);
    private List<byte[]> names = List.of();

    StreamEntry decode(StreamId id, byte[] stored) {
      List<byte[]> fields =
          EntryCodec.decode(stored, EntryCodec.lacksNames(stored) ? namesAt(id) : List.of());
      value.charge(DECODE_UNITS + fields.size());
      return new StreamEntry(id, fields);
    }

    private List<byte[]> namesAt(StreamId id) {
      if (!covered.contains(id)) {
        Cursor run = runOf(id);
        names = EntryCodec.decode(run.value(), List.of());
        covered = idsFrom(run);
      }
      return names;
    }
  }
}
