package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.MerkleTree;
import io.starling.storage.entry.CompressedString;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFullException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's copy of a segment. Everything that changes it goes through here: first into the
 * journal, then into store, tree and counts together.
 *
 * <p><b>What is replayed is what happened.</b> Only changes that are made are journalled, with what
 * they changed, and a replay makes them again in the same order, whatever is held. So replaying
 * from any point before the state of the store, however often, ends at the state of the journal's
 * end.
 *
 * <p><b>The floor</b> is in the journal but not in the store: whoever cuts the journal first stores
 * {@link #floor()} and gives it to the next {@link #open}.
 *
 * <p><b>A full disk.</b> If the journal is full nothing has happened. If the store refuses what the
 * journal already holds, the journal is told for each key of the write what is still held; a batch
 * that was half put is undone first. The version of a refused write must never be used again.
 *
 * <p><b>A load.</b> A copy that begins empty, and that nobody relies on before it was made equal to
 * another, is filled past the journal: what comes in is in the store only, and a process or machine
 * that stops may lose any part of it.
 *
 * <pre>
 * (new)   -> LOADING: {@link #beginLoad}; nothing is journalled
 * LOADING -> LOADED:  {@link #endLoad}; everything is journalled from here on
 * LOADED  -> stored:  {@link #stored}; the store was synced, and what the journal holds of this
 *                     segment from before the end of the load is void
 * </pre>
 *
 * Until it is stored the copy must not be said to hold anything.
 *
 * <p>Thread rule: belongs to one loop. Nothing here blocks but {@link #open}, a flush and {@link
 * #finishPurge}, which may read the whole store.
 */
public final class SegmentCopy {
  private final TrackedStore entries;

  // Those of the entries, one cache miss nearer to every read.
  private final SegmentStore store;
  private final Census census;
  private final MerkleTree tree;

  private final SegmentJournal journal;
  private final EntryWriter writer;
  private final PurgeSweep sweep;
  private final BiPredicate<EntryRecord, Lookup> isNews = this::isNews;
  private Version floor;
  private Version lastPurge = Version.ZERO;
  private Version purgedThrough = Version.ZERO;
  private boolean needsStoring;

  SegmentCopy(TrackedStore entries, SegmentJournal journal, Version floor) {
    this.entries = entries;
    this.store = entries.store();
    this.census = entries.census();
    this.tree = entries.tree();
    this.journal = journal;
    this.writer = new EntryWriter(entries, journal);
    this.sweep = new PurgeSweep(entries);
    this.floor = floor;
    entries.saw(floor);
  }

  /**
   * Takes over a store and reads all its headers to build the tree.
   *
   * @param floor as it was when the journal was last cut; {@link Version#ZERO} for an empty store
   */
  public static SegmentCopy open(
      int segment, SegmentStore store, WriteAheadLog log, Version floor) {
    return new SegmentCopy(new TrackedStore(store), new SegmentJournal(segment, log), floor);
  }

  /** Takes over a store that is new, to fill it from another copy. */
  public static SegmentCopy beginLoad(int segment, SegmentStore store, WriteAheadLog log) {
    return new DetachedCopy(store, Version.ZERO).attach(segment, store, log);
  }

  static SegmentCopy loading(TrackedStore entries, SegmentJournal journal, Version floor) {
    SegmentCopy copy = new SegmentCopy(entries, journal, floor);
    journal.passBy(true);
    copy.needsStoring = true;
    copy.store.writeThrough(true);
    return copy;
  }

  /** Whether the journal is passed by. */
  public boolean isLoading() {
    return journal.isPassedBy();
  }

  /** Whether there was a load whose outcome may not all be on disk. */
  public boolean needsStoring() {
    return needsStoring;
  }

  /**
   * Everything is journalled from here on. Nothing happens if it is already.
   *
   * @throws StoreFullException if the floor cannot be; the load goes on then
   */
  public void endLoad() {
    if (!isLoading()) {
      return;
    }
    journal.passBy(false);
    try {
      if (!floor.equals(Version.ZERO)) {
        journal.append(new Write.Floor(floor));
      }
    } catch (StoreFullException full) {
      journal.passBy(true);
      throw full;
    }
  }

  /** After the end of the load the store was synced. */
  public void stored() {
    if (isLoading()) {
      throw new IllegalStateException("bulk load is still in progress");
    }
    needsStoring = false;
    store.writeThrough(false);
  }

  /**
   * Applies a write of the segment's primary; entries that are not newer than what is held, or not
   * above the floor, are left out. So a write may come twice, late, or out of order. Nor does one
   * come back at or below the last purge: all that was written until there was held here, so what
   * is not any more was replaced by a tombstone that is gone.
   *
   * @return the journal position whose sync makes durable all that this write brought, even if it
   *     was held already: the last position of this copy, 0 if nothing was appended since {@link
   *     #open}
   * @throws BatchTooLargeException if a batch replaces too much at once; nothing has changed
   * @throws StoreFullException if the disk is full; nothing has changed
   * @throws OutcomeUnknownException if besides the journal could not take the write back
   */
  public long apply(Write write) {
    switch (write) {
      case Write.Put put -> writer.putAll(put, isNews);
      case Write.Floor raised -> {
        if (raised.version().isAfter(floor)) {
          replaceFloor(raised.version());
        }
      }
      case Write.Purge purge -> {
        if (tombstoneCount() > 0) {
          journal.append(purge);
        }
        drop(purge);
      }
    }
    return journal.lastPosition();
  }

  private boolean isNews(EntryRecord entry, Lookup held) {
    boolean gone =
        !held.present || ((held.flags & EntryHeader.TOMBSTONE) != 0 && sweep.covers(held.header()));
    return entry.isAfter(floor) && (gone ? entry.isAfter(purgedThrough) : entry.isAfter(held));
  }

  /**
   * Puts entries whatever is held, as one journal record and all or none. For synchronisation,
   * which has found them to be right.
   *
   * @param together at least one; the latest version first if they have several
   * @throws BatchTooLargeException if it replaces too much at once; nothing has changed
   * @throws StoreFullException and {@link OutcomeUnknownException} as {@link #apply}
   * @throws DamagedEntryException if what would be replaced cannot be read; nothing has changed
   */
  public void replace(List<KeyedEntry> together) {
    replace(together, List.of());
  }

  /** The same, and forgets other keys in the same record. Either list may be empty. */
  public void replace(List<KeyedEntry> together, List<Key> forgotten) {
    sweep.forgetFinished();
    writer.replace(together, forgotten);
  }

  /**
   * Puts one entry whatever is held. For synchronisation.
   *
   * @param held what {@link #header} has just said of its key
   * @throws StoreFullException and {@link OutcomeUnknownException} as {@link #apply}
   */
  public void replace(KeyedEntry only, @Nullable EntryHeader held) {
    sweep.forgetFinished();
    writer.putOne(only, held);
  }

  /** Forgets a key without leaving a tombstone. For synchronisation. */
  public void forget(Key key) {
    if (header(key) != null) {
      journal.appendRemoval(key);
      entries.remove(key);
    }
  }

  /**
   * Forgets keys whose entries are damaged, without leaving tombstones, and counts anew all that is
   * left: what was held for them is not known. Reads the whole store.
   *
   * @throws StoreFullException if the disk is full; to be tried again
   */
  public void forgetDamaged(Collection<Key> keys) {
    for (Key key : keys) {
      journal.appendRemoval(key);
      store.remove(key);
    }
    entries.recount();
  }

  /**
   * Puts damaged entries back as they were. That they are those that were lost, and all of them,
   * the tree says: with them their leaves have the sums again that were kept while all was sound.
   * So it does not matter who gives them.
   *
   * @param lost all that is damaged in leaves with the same {@link #runEnd}, at least one
   * @return false if they are others, or more is missing; nothing has changed
   * @throws StoreFullException and {@link OutcomeUnknownException} as {@link #apply}; some may be
   *     back
   */
  public boolean restore(List<KeyedEntry> lost) {
    return writer.restore(lost, each -> sweep.isPurged(each) || !each.version().isAfter(floor));
  }

  /** Sets the floor, even to a lower version, and drops what is at or below it. */
  public void replaceFloor(Version version) {
    if (!version.equals(floor)) {
      journal.append(new Write.Floor(version));
      lay(version);
    }
  }

  /** Forgets everything, floor included. */
  public void reset() {
    journal.appendReset();
    entries.clear();
    sweep.cancel();
    floor = Version.ZERO;
    purgedThrough = Version.ZERO;
  }

  private void lay(Version version) {
    floor = version;
    entries.removeThrough(version);
    entries.saw(version);
  }

  private void drop(Write.Purge purge) {
    if (purge.version().isAfter(lastPurge)) {
      lastPurge = purge.version();
    }
    if (purge.through().isAfter(purgedThrough)) {
      purgedThrough = purge.through();
    }
    sweep.start(purge.through());
    entries.saw(purge.version());
  }

  /** Whether purged tombstones await removal. Until then they are part of tree and counts. */
  public boolean isPurging() {
    return sweep.isRunning();
  }

  /** Removes the purged tombstones of one slice, and returns the {@link ScanCost}. */
  public long continuePurge() {
    return sweep.step();
  }

  /** Removes all purged tombstones. Copies sweep at their own pace: call it before comparing. */
  public void finishPurge() {
    while (sweep.isRunning()) {
      sweep.step();
    }
  }

  /** The first rank from this one on, wrapping around, that may hold an expired key; or -1. */
  public int nextExpiredRank(int fromRank, long wallMillis) {
    return entries.deadlines().nextDue(fromRank, wallMillis);
  }

  /** Scans from a rank to its {@link #runEnd}, and updates {@link #nextExpiredRank}. */
  public void scanForExpiry(int rank, LeafVisitor visitor) {
    entries.scanForExpiry(rank, visitor);
  }

  /** What a key maps to, tombstones and expired entries included; null if nothing. */
  public @Nullable Entry get(Key key) {
    return store.get(key);
  }

  /** Like {@link #get}, without reading the value. */
  public @Nullable EntryHeader header(Key key) {
    return store.header(key);
  }

  /** See {@link SegmentStore#hotPage}. */
  public byte @Nullable [] hotPage(Key key) {
    return store.hotPage(key);
  }

  /** The length of an entry's value as clients see it. Reads it only if it is compressed. */
  public int expandedLength(Key key, EntryHeader header) {
    return header.isCompressed()
        ? CompressedString.length((from, to) -> range(key, from, to), header.valueLength())
        : header.valueLength();
  }

  /** A range of the value as clients see it. */
  public byte[] expandedRange(Key key, int from, int to) {
    EntryHeader header = header(key);
    return header != null && header.isCompressed()
        ? CompressedString.range(
            (start, end) -> range(key, start, end), header.valueLength(), from, to)
        : range(key, from, to);
  }

  /** See {@link SegmentStore#range}. */
  private byte[] range(Key key, int from, int to) {
    return entries.store().range(key, from, to);
  }

  /** A key is about to be read or written: see {@link SegmentStore#prefetch}. */
  public void prefetch(long keyHash, boolean toWrite, Prefetch group) {
    if (toWrite) {
      tree.prefetch(keyHash, group);
    }
    store.prefetch(keyHash, Lookup.NO_PLACE, group);
  }

  /** See {@link SegmentStore#find}. */
  public boolean find(Lookup lookup, boolean withValue) {
    return store.find(lookup, withValue);
  }

  /** Whether no entry has a value of more than 16 KiB. */
  public boolean holdsOnlySmallValues() {
    return !census.hasLargeValues();
  }

  /** Whether the entry of a key cannot be read; false if there is none. */
  public boolean isDamaged(Key key) {
    try {
      Entry _ = get(key);
      return false;
    } catch (DamagedEntryException damaged) {
      return true;
    }
  }

  /** One number for all that is held and the floor: copies with the same root are equal. */
  public long root() {
    return entries.tree().root(floor);
  }

  /** The tree of this copy: read only. */
  public MerkleTree tree() {
    return entries.tree();
  }

  /** Everything at or below this version was flushed. */
  public Version floor() {
    return floor;
  }

  /** An earlier process has purged through this version, of which no entry may be left. */
  public void resumeFrom(Version purged) {
    entries.saw(purged);
  }

  /** The highest version that was ever seen here since {@link #open}. */
  public Version highestVersion() {
    return entries.highest();
  }

  /** The version of the last purge since {@link #open}, {@link Version#ZERO} if there was none. */
  public Version lastPurge() {
    return lastPurge;
  }

  /** The position of the last journal record of this copy since {@link #open}; 0 if none. */
  public long lastPosition() {
    return journal.lastPosition();
  }

  /** Number of client keys in all databases, expired ones included. */
  public long keyCount() {
    return census.live().keys();
  }

  /** How often a key without a value got one, those found by {@link #open} included. */
  public long keysAdded() {
    return census.keysAdded();
  }

  public long tombstoneCount() {
    return census.tombstoneCount();
  }

  /** Bytes of keys and overhead that tombstones take. */
  public long tombstoneBytes() {
    return census.tombstoneBytes();
  }

  /** Number of keys that map to a value with a deadline, passed or not. */
  public long expiringCount() {
    return census.live().expiring();
  }

  public Census census() {
    return census;
  }

  /** One of the keys that {@link Census#reservedKeyCount} counts. Reads one leaf at most. */
  public Optional<Key> findReservedKey() {
    return entries.findReservedKey();
  }

  /**
   * Bytes that count against {@code maxmemory}: tombstones do not, or else an eviction would free
   * next to nothing.
   */
  public long usedBytes() {
    return store.usedBytes() - census.tombstoneBytes();
  }

  /** How much there is. */
  public StoreExtent extent() {
    return store.extent();
  }

  /**
   * A step of a walk over the heads of a space. A step costs reading one slice, some thousands of
   * keys, whatever {@code count} is: ask for hundreds rather than for ten.
   *
   * @param cursor 0 to begin, or what the last step returned; one that is out of range ends the
   *     walk
   * @param count keys to visit; fewer if 16 slices did not hold as many, never above 10,000
   * @param wanted whether a visited key is returned
   */
  public KeyPage scan(long space, long cursor, int count, BiPredicate<Key, EntryHeader> wanted) {
    return new KeyWalk(entries, space, count, wanted).from(cursor);
  }

  /**
   * One past the rank of the last leaf that is read together with the leaf of {@code rank} ({@link
   * io.starling.antientropy.merkle.ScanOrder}).
   */
  public int runEnd(int rank) {
    return entries.runEnd(rank);
  }

  /** Shows every entry of the leaves from one rank up to another, excluded; in no order. */
  public void scanLeaves(int fromRank, int endRank, LeafVisitor visitor) {
    entries.scanLeaves(fromRank, endRank, visitor);
  }

  /** Begins a walk over images of all slices. */
  public SliceWalk slices() {
    return new SliceWalk(store);
  }

  public CopySnapshot snapshot(CopySnapshot.Keeper keeper) {
    return entries.beginSnapshot(keeper);
  }

  public OpenSnapshots snapshots() {
    return entries.snapshots();
  }
}
