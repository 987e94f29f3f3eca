package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.Garbage;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.segment.EntrySize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How many entries of each kind and space a copy holds, and what its system entries say. */
public final class Census {
  /** Stands for all spaces together. At feature level 1 they are all database 0. */
  public static final long ANY_SPACE = -1;

  private record Space(KeyTally tally, RankCounts ranks) {
    Space() {
      this(new KeyTally(), new RankCounts());
    }
  }

  private final int[] tombstonesByLeaf = new int[ScanOrder.LEAF_COUNT];

  /** The spaces above 0 that have heads. */
  private final TreeMap<Long, Space> spaces = new TreeMap<>();

  private final Set<TransactionRecord> intents = new LinkedHashSet<>();
  private final Set<TransactionRecord> commitRecords = new LinkedHashSet<>();
  private final Map<Key, Version> receipts = new LinkedHashMap<>();
  private final Set<Key> laterIntentParts = new LinkedHashSet<>();
  private Space spaceZero = new Space();
  private KeyTally all = new KeyTally();

  /** The heads that are not retired; kept only while the map is a stored one. */
  private KeyTally mapped = new KeyTally();

  private RankCounts reserved = new RankCounts();
  private DatabaseMap databases = DatabaseMap.INITIAL;
  private Garbage garbage = Garbage.NONE;
  private long reservedKeyCount;
  private long keysAdded;
  private long tombstoneCount;
  private long tombstoneBytes;
  private long largeValues;
  private long pagedValues;
  private long pagedStrings;
  private long pageCount;
  private long pageBytes;
  private long highestFile;

  private @Nullable HeadListener listener;

  /** Is told of each head that appears or disappears. It must neither block nor throw. */
  public interface HeadListener {
    void changed(Key head, boolean present);
  }

  Census() {}

  /** Replaces the listener. It is dropped when the copy is emptied or counted again. */
  public void listen(@Nullable HeadListener next) {
    listener = next;
  }

  public boolean reportsTo(HeadListener asked) {
    return asked.equals(listener);
  }

  void replace(Key key, @Nullable EntryHeader old, @Nullable EntryHeader now) {
    if (old != null && now != null && countAlike(old, now)) {
      return;
    }
    boolean wasHead = old != null && old.isHead();
    boolean isHead = now != null && now.isHead();
    if (old != null) {
      count(key, old, -1);
    }
    if (now != null) {
      count(key, now, 1);
    }
    if (wasHead != isHead) {
      place(key, isHead ? 1 : -1);
      keysAdded += isHead ? 1 : 0;
    }
  }

  /** Like {@link #replace} for a page that stays one, by the lengths of its values. */
  void resizePage(int oldLength, int length) {
    pageBytes += length - oldLength;
    largeValues += length > EntryHeader.SMALL_VALUE_BYTES_MAX ? 1 : 0;
    largeValues -= oldLength > EntryHeader.SMALL_VALUE_BYTES_MAX ? 1 : 0;
  }

  private static boolean countAlike(EntryHeader old, EntryHeader now) {
    return old.isHead()
        && now.isHead()
        && (old.flags() | EntryHeader.BATCH) == (now.flags() | EntryHeader.BATCH)
        && old.valueLength() == now.valueLength()
        && old.expireAtMillis() == now.expireAtMillis();
  }

  /** Notes the value of a system entry; null if it is gone. */
  void systemEntry(Key key, byte @Nullable [] value) {
    if (key.equals(StoredKeys.DATABASES)) {
      databases = value == null ? DatabaseMap.INITIAL : DatabaseMap.decode(value);
      mapped = new KeyTally();
      addTo(mapped, DatabaseMap.STAGING_SPACE);
      for (int database = 0; database < DatabaseMap.DATABASES; database++) {
        addTo(mapped, databases.spaceOf(database));
      }
    } else if (key.equals(StoredKeys.GARBAGE)) {
      garbage = value == null ? Garbage.NONE : Garbage.decode(value);
    }
  }

  private void count(Key key, EntryHeader header, int sign) {
    largeValues += header.hasLargeValue() ? sign : 0;
    if (header.isHead()) {
      all.count(key, header, sign);
      spaceOf(key).tally.count(key, header, sign);
      pagedValues += header.isPaged() ? sign : 0;
      pagedStrings += header.valueFlags() == EntryHeader.PAGED ? sign : 0;
      if (databases.isStored() && !databases.isRetired(StoredKeys.spaceOf(key))) {
        mapped.count(key, header, sign);
      }
    } else if (header.isTombstone()) {
      tombstoneCount += sign;
      tombstoneBytes += sign * EntrySize.of(key, header);
      tombstonesByLeaf[ScanOrder.leafOf(key.placementHash())] += sign;
    } else if (header.type() == ValueType.PAGE) {
      pageCount += sign;
      highestFile = Math.max(highestFile, StoredKeys.isPage(key) ? StoredKeys.fileOf(key) : 0);
      pageBytes += sign * EntrySize.of(key, header);
    } else if (StoredKeys.isReceipt(key)) {
      receipts.compute(key, (same, old) -> sign > 0 ? header.version() : null);
    } else {
      countSystem(key, sign > 0);
    }
  }

  private void countSystem(Key key, boolean present) {
    TransactionRecord record = TransactionRecord.of(key);
    if (record != null && present) {
      records(record.kind()).add(record);
    } else if (record != null) {
      records(record.kind()).remove(record);
    } else if (!present) {
      laterIntentParts.remove(key);
      systemEntry(key, null);
    } else if (TransactionRecord.isLaterPart(key)) {
      laterIntentParts.add(key);
    }
  }

  /** The stored records of transactions. Read only. */
  public Set<TransactionRecord> records(TransactionRecord.Kind kind) {
    return kind == TransactionRecord.Kind.INTENT ? intents : commitRecords;
  }

  /** The keys of all parts of a record that were stored. */
  public List<Key> keysOf(TransactionRecord record) {
    List<Key> keys = new ArrayList<>();
    if (records(record.kind()).contains(record)) {
      do {
        keys.add(record.keyOfPart(keys.size()));
      } while (laterIntentParts.contains(record.keyOfPart(keys.size())));
    }
    return keys;
  }

  public Set<TransactionRecord> intents() {
    return intents;
  }

  public boolean hasTransactionRecords() {
    return !intents.isEmpty() || !commitRecords.isEmpty();
  }

  /** The stored receipts of blocking pops, in the order of their arrival. Read only. */
  public Map<Key, Version> receipts() {
    return receipts;
  }

  private void place(Key head, int sign) {
    if (listener != null) {
      listener.changed(head, sign > 0);
    }
    Space space = spaceOf(head);
    space.ranks.add(head, sign);
    if (StoredKeys.isReserved(head)) {
      reservedKeyCount += sign;
      reserved.add(head, sign);
      if (space.tally.keys() == 0) {
        spaces.remove(StoredKeys.spaceOf(head));
      }
    }
  }

  private Space spaceOf(Key head) {
    long id = StoredKeys.spaceOf(head);
    return id == 0 ? spaceZero : spaces.computeIfAbsent(id, _ -> new Space());
  }

  private @Nullable Space find(long id) {
    return id == 0 ? spaceZero : spaces.get(id);
  }

  void clear() {
    listener = null;
    Arrays.fill(tombstonesByLeaf, 0);
    spaces.clear();
    intents.clear();
    laterIntentParts.clear();
    receipts.clear();
    commitRecords.clear();
    spaceZero = new Space();
    all = new KeyTally();
    reserved = new RankCounts();
    databases = DatabaseMap.INITIAL;
    garbage = Garbage.NONE;
    reservedKeyCount = 0;
    tombstoneCount = 0;
    tombstoneBytes = 0;
    largeValues = 0;
    pagedValues = 0;
    pagedStrings = 0;
    pageCount = 0;
    pageBytes = 0;
    highestFile = 0;
  }

  public DatabaseMap databases() {
    return databases;
  }

  /** Adds the heads of a space, or of {@link #ANY_SPACE}, to a tally. */
  public void addTo(KeyTally sum, long space) {
    Space found = find(space);
    if (found != null) {
      sum.add(found.tally);
    } else if (space == ANY_SPACE) {
      sum.add(all);
    }
  }

  /** The heads of all databases, without those of retired spaces. Read only. */
  KeyTally live() {
    return databases.isStored() ? mapped : all;
  }

  /** The highest space that has a head, the staging space aside; 0 if none has. */
  public long highestSpace() {
    return Objects.requireNonNullElse(spaces.lowerKey(DatabaseMap.STAGING_SPACE), 0L);
  }

  /**
   * The first rank from this one on with a head of the space; {@link ScanOrder#LEAF_COUNT} if none.
   */
  public int nextRank(long space, int fromRank) {
    if (space == ANY_SPACE) {
      int unprefixed = spaceZero.ranks.next(fromRank);
      return reservedKeyCount == 0 ? unprefixed : Math.min(unprefixed, reserved.next(fromRank));
    }
    Space found = find(space);
    return found == null ? ScanOrder.LEAF_COUNT : found.ranks.next(fromRank);
  }

  /** The oldest retired space that still has heads. */
  public OptionalLong retiredSpace() {
    if (all.keys() == live().keys()) {
      return OptionalLong.empty();
    }
    if (spaceZero.tally.keys() > 0 && databases.databaseOf(0) < 0) {
      return OptionalLong.of(0);
    }
    return spaces.keySet().stream()
        .mapToLong(Long::longValue)
        .filter(databases::isRetired)
        .findFirst();
  }

  /** Whether pages or retired heads await freeing. */
  public boolean hasGarbage() {
    return !garbage.isEmpty() || all.keys() > live().keys();
  }

  /** The memory that they take, at most: any page may belong to a retired head that is paged. */
  public long garbageBytes() {
    if (databases == DatabaseMap.INITIAL) {
      return garbage.bytes();
    }
    KeyTally live = mapped;
    return all.bytes() - live.bytes() + (all.paged() > live.paged() ? pageBytes : garbage.bytes());
  }

  public boolean hasExpiringFields() {
    return live().withExpiringFields() > 0;
  }

  /** Whether a key or a hash field has a deadline. */
  public boolean hasDeadlines() {
    return live().expiring() > 0 || hasExpiringFields();
  }

  public boolean hasPagedValues() {
    return pagedValues > 0;
  }

  public boolean hasPagedStrings() {
    return pagedStrings > 0;
  }

  /** Whether no value is large or has pages. */
  public boolean hasOnlySmallEntries() {
    return largeValues == 0 && pagedValues == 0;
  }

  /** Whether no value is large, and no string has pages. */
  public boolean hasOnlySmallStrings() {
    return largeValues == 0 && pagedStrings == 0;
  }

  /** No page belongs to a file with a higher id. */
  public long highestFile() {
    return highestFile;
  }

  public long pageCount() {
    return pageCount;
  }

  /** Heads whose stored key has the reserved prefix. A segment must leave level 1 without any. */
  public long reservedKeyCount() {
    return reservedKeyCount;
  }

  int firstReservedRank() {
    return reserved.next(0);
  }

  long keysAdded() {
    return keysAdded;
  }

  long tombstoneCount() {
    return tombstoneCount;
  }

  /** Bytes of keys and overhead that tombstones take. */
  long tombstoneBytes() {
    return tombstoneBytes;
  }

  /** Whether a leaf between two ranks, the second excluded, holds a tombstone. */
  boolean hasTombstone(int fromRank, int endRank) {
    for (int rank = fromRank; rank < endRank; rank++) {
      if (tombstonesByLeaf[ScanOrder.leafAt(rank)] > 0) {
        return true;
      }
    }
    return false;
  }

  boolean hasLargeValues() {
    return largeValues > 0;
  }
}
