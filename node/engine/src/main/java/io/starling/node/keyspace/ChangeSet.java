package io.starling.node.keyspace;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.KeyTally;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.record.EntryRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The changes of one future write, by stored key: those of a request, or of a queued group. */
public final class ChangeSet {
  /** Never changed. Most requests need no table of their own. */
  private static final ChangeTable NONE = new ChangeTable();

  private static final int ENCODED_BYTES_MAX = 12 << 10;

  private ChangeTable changes = NONE;

  private int size;
  private boolean floor;
  private long bytes;
  private boolean mayHavePagedValues;
  private boolean hasSlices;
  private @Nullable DatabaseMap databases;

  /** The strings whose stored form is settled. Null if there are none. */
  private @Nullable Map<Key, StoredForm> storedForms;

  /** It holds while a key's change has that very string. Both are one array unless compressed. */
  @SuppressWarnings("ArrayRecordComponent")
  private record StoredForm(byte[] string, byte[] stored) {}

  /** Computed on demand. It stays right while earlier sets move from the queue into the copy. */
  private @Nullable Map<Long, KeyTally> talliesBySpace;

  /** What this set does to a key; null if nothing. */
  public @Nullable Change find(Key key) {
    if (size == 0) {
      return floor ? Change.REMOVAL : null;
    }
    return changes.get(key);
  }

  /** Sets the change of a key, or takes it back if that is null. Returns the previous one. */
  @Nullable Change put(Key key, @Nullable Change change) {
    if (size == 0) {
      changes = new ChangeTable();
    }
    Change before = change == null ? changes.remove(key) : changes.put(key, change);
    size = changes.size();
    bytes += bytesOf(key, change) - bytesOf(key, before);
    talliesBySpace = null;
    hasSlices |= change != null && change.isSlice();
    mayHavePagedValues |= change != null && (change.valueFlags() & EntryHeader.PAGED) != 0;
    if (key.equals(StoredKeys.DATABASES)) {
      byte[] value = change != null && change.type() == ValueType.SYSTEM ? change.value() : null;
      databases = value == null ? null : DatabaseMap.decode(value);
    }
    return before;
  }

  /** Adds a later change of a key. */
  public void set(Key key, Change change) {
    put(key, change);
  }

  /** Adds later changes. Nothing may be added to a floor. */
  public void putAll(ChangeSet later) {
    if (floor) {
      throw new IllegalStateException("a flush of the segment takes no further changes");
    }
    if (later.floor) {
      becomeFloor();
    }
    for (int i = 0; i < later.size(); i++) {
      put(later.keyAt(i), later.changeAt(i));
    }
    if (later.storedForms != null) {
      later.storedForms.forEach((key, form) -> storeAs(key, form.string(), form.stored()));
    }
  }

  /** Settles how a key is stored if it is set to this array: as that, or compressed. */
  void storeAs(Key key, byte[] string, byte[] stored) {
    if (storedForms == null) {
      storedForms = new LinkedHashMap<>();
    }
    storedForms.put(key, new StoredForm(string, stored));
  }

  /** The same changes with their strings as they are to be stored, only for {@link #toWrite}. */
  public ChangeSet compressed(Compression compression) {
    if (bytes < compression.bytesMin()) {
      return this;
    }
    ChangeSet result = null;
    for (int i = 0; i < size; i++) {
      Change change = changeAt(i);
      byte[] value = compress(keyAt(i), change, compression);
      if (value != null) {
        if (result == null) {
          result = new ChangeSet();
          forEach(result::put);
        }
        result.put(keyAt(i), new Change(value, change.expireAtMillis(), EntryHeader.COMPRESSED));
      }
    }
    return result == null ? this : result;
  }

  @SuppressWarnings("ReferenceEquality") // Values are never written to.
  private byte @Nullable [] compress(Key key, Change change, Compression compression) {
    byte[] array = change.array();
    if (array == null || change.valueFlags() != ValueType.STRING.flags()) {
      return null;
    }
    StoredForm form = storedForms == null ? null : storedForms.get(key);
    if (form != null && form.string() == array) {
      return form.stored() == array ? null : form.stored();
    }
    return compression.apply(array, change.offset(), change.valueLength());
  }

  void clear() {
    changes = NONE;
    size = 0;
    floor = false;
    bytes = 0;
    databases = null;
    storedForms = null;
    talliesBySpace = null;
  }

  void becomeFloor() {
    clear();
    floor = true;
    databases = DatabaseMap.INITIAL;
  }

  /** Whether it empties the segment. */
  public boolean isFloor() {
    return floor;
  }

  public boolean isEmpty() {
    return !floor && size == 0;
  }

  /** The keys have the positions below {@link #size}, in the order of their first change. */
  public Key keyAt(int position) {
    return changes.keyAt(position);
  }

  public Change changeAt(int position) {
    return changes.changeAt(position);
  }

  public void forEach(BiConsumer<Key, Change> visitor) {
    for (int i = 0; i < size(); i++) {
      visitor.accept(keyAt(i), changeAt(i));
    }
  }

  public int size() {
    return size;
  }

  /** Bytes of its keys and values. */
  public long bytes() {
    return bytes;
  }

  /** See {@link Write.Put#setsValue}. */
  boolean setsValue() {
    return IntStream.range(0, size())
        .mapToObj(this::changeAt)
        .anyMatch(change -> !change.isRemoval() && change.type() != ValueType.SYSTEM);
  }

  public boolean mayHavePagedValues() {
    return mayHavePagedValues;
  }

  /** The database map that it stores; null if it leaves that as it is. */
  public @Nullable DatabaseMap databases() {
    return databases;
  }

  /** Finds the header that a key has before a set of changes. */
  interface Below {
    @Nullable EntryHeader header(Key key);
  }

  /** Adds what it changes in the counts of a space, or of {@link Census#ANY_SPACE}. */
  void addTo(KeyTally sum, long space, Below below) {
    if (talliesBySpace == null) {
      Map<Long, KeyTally> tallies = new TreeMap<>();
      forEach((key, change) -> {
        count(tallies, key, below.header(key), -1);
        count(tallies, key, change.preview().header(), 1);
      });
      talliesBySpace = tallies;
    }
    talliesBySpace.forEach((id, tally) -> {
      if (id == space || space == Census.ANY_SPACE) {
        sum.add(tally);
      }
    });
  }

  private static void count(
      Map<Long, KeyTally> tallies, Key key, @Nullable EntryHeader header, int sign) {
    if (header != null && header.isHead()) {
      tallies
          .computeIfAbsent(StoredKeys.spaceOf(key), id -> new KeyTally())
          .count(key, header, sign);
    }
  }

  /** One write that makes all of these changes, or none. */
  public Write toWrite(Version version) {
    return toWrite(version, 0);
  }

  public Write toWrite(Version version, int extraFlags) {
    if (floor) {
      return new Write.Floor(version);
    }
    if (hasSlices && bytes <= ENCODED_BYTES_MAX) {
      return new Write.Put(
          version, encode(version, size == 1 ? extraFlags : extraFlags | EntryHeader.BATCH));
    }
    if (size() == 1) {
      return put(version, List.of(entryAt(0, version, extraFlags)));
    }
    List<Write.KeyedEntry> entries = new ArrayList<>(size());
    for (int i = 0; i < size(); i++) {
      entries.add(entryAt(i, version, extraFlags | EntryHeader.BATCH));
    }
    return put(version, entries);
  }

  /** A small write is encoded once for all its recipients. A large one would be held twice. */
  private Write.Put put(Version version, List<Write.KeyedEntry> entries) {
    return new Write.Put(
        version, bytes <= ENCODED_BYTES_MAX ? EncodedEntries.of(entries) : entries);
  }

  /** Values that still lie in their requests go straight into records. */
  private EncodedEntries encode(Version version, int flags) {
    int length = 0;
    for (int i = 0; i < size; i++) {
      Change change = changes.changeAt(i);
      length +=
          EntryRecord.length(
              changes.keyAt(i).length(), change.valueLength(), change.expireAtMillis());
    }
    EncodedEntries.Encoder encoder = new EncodedEntries.Encoder(length, size);
    for (int i = 0; i < size; i++) {
      changes.changeAt(i).encode(changes.keyAt(i), version, flags, encoder);
    }
    return encoder.finish();
  }

  private Write.KeyedEntry entryAt(int position, Version version, int flags) {
    return new Write.KeyedEntry(keyAt(position), changeAt(position).toEntry(version, flags));
  }

  private static long bytesOf(Key key, @Nullable Change change) {
    return change == null ? 0 : (long) key.length() + change.valueLength();
  }

  /** Bytes of the stored values that these overwrite or remove, pages and collections aside. */
  public long replacedBytes(SegmentCopy copy) {
    long replaced = 0;
    for (int i = 0; i < size(); i++) {
      EntryHeader stored = changeAt(i).type() != ValueType.STRING ? null : copy.header(keyAt(i));
      replaced += stored == null ? 0 : stored.valueLength();
    }
    return replaced;
  }
}
