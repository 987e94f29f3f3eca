package io.starling.chaos.simulation.world;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.CopyWorker;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one machine: a journal, and a record for each segment. One sync is under way at a
 * time; it covers all that was asked for before it began, first the journal, then the records.
 * Records that need no journal have a sync of their own before that, unless one of the same segment
 * that does was asked for earlier.
 *
 * <p>The death of a process loses records that no sync has written yet; the journal is in the page
 * cache and survives. Power loss takes the journal back to some point behind its last sync; pages
 * of the stores may be ahead of it then, for the system writes them when it likes.
 *
 * <p>A store that is filled past the journal has pages of its own ({@link StorePages}). They
 * outlive a process; power loss takes what was not synced. What the journal still says of an
 * earlier store of that segment is done to them again, unless it is noted, on disk, that it is
 * void.
 *
 * <p>A full disk refuses what would make the journal longer and new copies; records wait for room.
 */
public final class SimulatedDisk implements WriteAheadLog {
  /** How long records wait before they look for room again. */
  private static final long ROOM_NANOS = 10_000_000;

  /** Of the entries of a damaged store one of at most so many is damaged. */
  private static final int DAMAGED_ONE_OF = 100;

  /**
   * Something that becomes durable with the next sync.
   *
   * @param journal whether the journal does as well
   */
  private record Request(
      @Nullable SegmentRecord record,
      boolean journal,
      @Nullable StoredPages pages,
      Runnable then) {}

  /** Pages as they were when they were to be synced, and the journal. */
  private record StoredPages(StorePages pages, int length, int journalPosition) {}

  private final EventQueue queue;
  private final RandomGenerator random;
  private final Observer observer;
  private final SimulatedWorker worker;
  private List<DiskRecord> journal = new ArrayList<>();
  private SortedMap<Integer, SegmentRecord> records = new TreeMap<>();
  private SortedSet<Integer> copies = new TreeSet<>();
  private SortedMap<Integer, StorePages> pagesBySegment = new TreeMap<>();
  private BufferedStores stores;
  private List<Request> waiting = new ArrayList<>();
  private List<Request> underWay = new ArrayList<>();

  /** What the next sync covers, if it is settled already. */
  private List<Request> behindJournal = new ArrayList<>();

  private int syncedLength;
  private int underWayLength;
  private long session;
  private long latencyMaxNanos;
  private boolean full;
  private long changedNanos;
  private LineageRecord lineage = LineageRecord.NONE;
  private long recordsStored;
  private long syncBegunNanos;
  private long longestSyncNanos;

  /** The node whose disk it is. */
  public interface Observer {
    /** A write entered the journal. */
    void appended(int segment, Write write);

    /** A scan has passed over an entry that cannot be read. */
    void passedOver(int segment, Key key);

    /** Whether entries are checked when they are read. */
    boolean checksEntries();

    /** Whether a change reaches its map only after its journal record is synced. */
    boolean awaitsJournalSync();
  }

  public SimulatedDisk(EventQueue queue, RandomGenerator random, Observer observer) {
    this.queue = queue;
    this.random = random;
    this.observer = observer;
    this.worker = new SimulatedWorker(this, queue, random);
    this.latencyMaxNanos = 1;
    this.stores = new BufferedStores(this, queue, observer, random);
  }

  /** A process starts. As a real one, it syncs the journal before it replays it. */
  public void startProcess() {
    syncAtOnce();
    stores.close();
    stores = new BufferedStores(this, queue, observer, random);
  }

  /** The stores of the latest process. */
  public BufferedStores stores() {
    return stores;
  }

  long syncedLength() {
    return syncedLength;
  }

  /** From now on a sync takes up to this long. */
  public void setLatency(long maxNanos) {
    latencyMaxNanos = maxNanos;
    changedNanos = queue.nowNanos();
  }

  /** Since when it has had this latency, and room or none. */
  public long changedNanos() {
    return changedNanos;
  }

  /** Whether there is no room for anything new. */
  public boolean isFull() {
    return full;
  }

  /** How long a sync takes at most. */
  public long latencyMaxNanos() {
    return latencyMaxNanos;
  }

  /** From now on there is no room for anything new, or there is again. */
  public void setFull(boolean isFull) {
    full = isFull;
    changedNanos = queue.nowNanos();
  }

  private void needRoom() {
    if (full) {
      throw new StoreFullException("the simulated disk is full");
    }
  }

  @Override
  public long append(int segment, Write write) {
    needRoom();
    observer.appended(segment, write);
    return append(new DiskRecord.Written(segment, write));
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return append(new DiskRecord.Removed(segment, key));
  }

  @Override
  public long appendReset(int segment) {
    return append(new DiskRecord.Reset(segment));
  }

  private long append(DiskRecord entry) {
    needRoom();
    StorePages pages = pagesBySegment.get(entry.segment());
    if (pages != null) {
      pages.journalled();
    }
    journal.add(entry);
    return journal.size();
  }

  /** The position of the last record of the journal. */
  public long length() {
    return journal.size();
  }

  /** Whether the journal is synced up to a position. */
  public boolean isSynced(long position) {
    return position <= syncedLength;
  }

  /** Makes the journal, and then a record, durable; {@code then} runs once they are. */
  public void persist(SegmentRecord record, Runnable then) {
    request(new Request(record, /* journal= */ true, null, then));
  }

  /** Makes a record durable, whatever becomes of the journal. */
  public void persistAlone(SegmentRecord record, Runnable then) {
    request(new Request(record, /* journal= */ false, null, then));
  }

  /** Makes the journal, and then the node's lineages, durable. */
  public void persist(LineageRecord record, Runnable then) {
    syncJournal(
        () -> {
          lineage = record;
          then.run();
        });
  }

  public LineageRecord lineage() {
    return lineage;
  }

  /** Rises whenever the journal or the record of a segment is written. */
  public long changeCount() {
    return journal.size() + recordsStored;
  }

  /** The longest sync that has ended since the last call, or is still running. */
  public long takeLongestSyncNanos() {
    long longest =
        Math.max(longestSyncNanos, underWay.isEmpty() ? 0 : queue.nowNanos() - syncBegunNanos);
    longestSyncNanos = 0;
    return longest;
  }

  public DiskImage snapshot() {
    return new DiskImage(journal, records, copies, pagesBySegment, lineage);
  }

  /** Returns to a snapshot, once; no process may run. */
  public void restore(DiskImage image) {
    journal = new ArrayList<>(image.journal);
    records = image.records;
    copies = image.copies;
    pagesBySegment = image.pages;
    lineage = image.lineage();
    syncAtOnce();
  }

  /** Makes durable what the store of a segment holds past the journal. */
  public void store(int segment, Runnable then) {
    StorePages pages = pagesBySegment.get(segment);
    request(
        new Request(
            null,
            /* journal= */ true,
            pages == null ? null : new StoredPages(pages, pages.length(), journal.size()),
            then));
  }

  /** Makes the journal durable as it is now. */
  public void syncJournal(Runnable then) {
    request(new Request(null, /* journal= */ true, null, then));
  }

  private void request(Request request) {
    waiting.add(request);
    if (underWay.isEmpty()) {
      beginSync();
    }
  }

  private void beginSync() {
    underWay = behindJournal;
    behindJournal = new ArrayList<>();
    if (underWay.isEmpty()) {
      split();
    }
    underWayLength = underWay.stream().anyMatch(Request::journal) ? journal.size() : syncedLength;
    long begunIn = session;
    syncBegunNanos = queue.nowNanos();
    queue.after(
        1 + random.nextLong(latencyMaxNanos) + (full ? ROOM_NANOS : 0),
        () -> {
          if (begunIn == session) {
            endSync();
          }
        });
  }

  private void split() {
    TreeSet<Integer> bound = new TreeSet<>();
    for (Request request : waiting) {
      SegmentRecord record = request.record;
      if (record != null && request.journal) {
        bound.add(record.segment());
      }
      boolean alone = record != null && !bound.contains(record.segment());
      (alone ? underWay : behindJournal).add(request);
    }
    waiting = new ArrayList<>();
    if (underWay.isEmpty()) {
      underWay = behindJournal;
      behindJournal = new ArrayList<>();
    }
  }

  private void endSync() {
    longestSyncNanos = Math.max(longestSyncNanos, queue.nowNanos() - syncBegunNanos);
    syncedLength = Math.max(syncedLength, underWayLength);
    List<Request> done = underWay;
    underWay = new ArrayList<>();
    if (full) {
      waiting.addAll(0, behindJournal);
      behindJournal = new ArrayList<>();
      waiting.addAll(0, done.stream().filter(request -> request.record != null).toList());
      done = done.stream().filter(request -> request.record == null).toList();
    }
    done.forEach(this::store);
    if (!waiting.isEmpty() || !behindJournal.isEmpty()) {
      beginSync();
    }
    done.forEach(request -> request.then.run());
  }

  private void store(Request request) {
    StoredPages stored = request.pages;
    if (stored != null) {
      stored.pages.synced(stored.length, stored.journalPosition);
    }
    SegmentRecord record = request.record;
    if (record != null) {
      records.put(record.chain().known().segment(), record);
      recordsStored++;
      pagesBySegment.values().forEach(StorePages::notesSynced);
    }
  }

  /**
   * The process died: nobody waits any more. If the sync under way had come to the records, some
   * were written; the journal was synced before.
   */
  public void lostProcess() {
    session++;
    int written = random.nextInt(underWay.size() + 1);
    if (written > 0) {
      syncedLength = Math.max(syncedLength, underWayLength);
    }
    underWay.subList(0, written).forEach(this::store);
    underWay = new ArrayList<>();
    behindJournal = new ArrayList<>();
    waiting = new ArrayList<>();
    stores.end();
    pagesBySegment.values().forEach(StorePages::lostProcess);
  }

  /** The system has written all of the journal, though nobody has asked for it. */
  public void syncAtOnce() {
    syncedLength = journal.size();
  }

  /**
   * The machine lost power: of the journal is left what was synced, and perhaps some more.
   *
   * @param withPages whether pages of the stores tell of writes that the journal lost: a page may
   *     have been written, or a part of it, in which case the entry that was there is gone
   * @return the segments in which an entry was torn
   */
  public SortedSet<Integer> lostPower(boolean withPages) {
    lostProcess();
    pagesBySegment.values().forEach(pages -> pages.lostPower(random));
    int kept = syncedLength + random.nextInt(journal.size() - syncedLength + 1);
    List<DiskRecord> tail = journal.subList(kept, journal.size());
    List<DiskRecord> lost = List.copyOf(tail);
    tail.clear();
    TreeSet<Integer> torn = new TreeSet<>();
    if (withPages) {
      PowerLossPages pages = new PowerLossPages(stores, random);
      lost.forEach(record -> pages.write(record, journal, torn));
      // A start also finds entries torn that the replay then restores.
      copies.stream()
          .filter(segment -> random.nextInt(PowerLossPages.FATES) == 0)
          .forEach(torn::add);
    }
    syncedLength = journal.size();
    return torn;
  }

  /** Writes a record of a node that does not run; durable at once. */
  public void storeAtRest(SegmentRecord record) {
    records.put(record.chain().known().segment(), record);
  }

  /** The records, by segment. */
  public SortedMap<Integer, SegmentRecord> records() {
    return records;
  }

  /** Whether there is a copy of a segment, an empty one included. */
  public boolean hasCopy(int segment) {
    return copies.contains(segment);
  }

  /** The segments of which there are copies. */
  public Collection<Integer> copies() {
    return List.copyOf(copies);
  }

  /** Opens a copy as the journal tells it. */
  public SegmentCopy openCopy(int segment, Version floor) {
    if (!copies.contains(segment)) {
      needRoom();
      copies.add(segment);
    }
    SegmentStore store = stores.create(segment);
    store.writeThrough(true);
    StorePages pages = pagesBySegment.get(segment);
    if (pages != null) {
      pages.replayInto(store);
    }
    SegmentCopy copy = SegmentCopy.open(segment, store, this, floor);
    for (int i = 0; i < journal.size(); i++) {
      DiskRecord entry = journal.get(i);
      if (entry.segment() == segment && (pages == null || !pages.isVoid(i))) {
        entry.replayInto(copy);
      }
    }
    store.writeThrough(false);
    return copy;
  }

  /**
   * Damages some entries of one store: a bit has flipped. The journal is whole, so that it is over
   * with the process.
   *
   * @return false if there is nothing to damage
   */
  public boolean damage(RandomGenerator chance) {
    List<SimulatedStore> open = stores.maps();
    return !open.isEmpty()
        && open.get(chance.nextInt(open.size())).damage(chance, chance.nextInt(1, DAMAGED_ONE_OF));
  }

  /** Whether there are entries that cannot be read, found or not. */
  public boolean isDamaged() {
    return stores.maps().stream().anyMatch(SimulatedStore::isDamaged);
  }

  /** Runs something when a file could have been made; never, if the process dies before. */
  public void whenFileMade(Runnable then) {
    long begunIn = session;
    queue.after(
        1 + random.nextLong(latencyMaxNanos),
        () -> {
          if (begunIn == session) {
            then.run();
          }
        });
  }

  /** The thread that encodes and stores bulk transfers. */
  public CopyWorker worker() {
    return worker;
  }

  /** Its worker fails no more jobs at random. */
  public void stopWorkerFailures() {
    worker.stopFailing();
  }

  /** Takes a copy that is filled past the journal; the ordinary one if there is a copy. */
  public SegmentCopy adopt(int segment, BufferedStores.Prepared store, DetachedCopy filled) {
    if (copies.contains(segment)) {
      return openCopy(segment, Version.ZERO);
    }
    needRoom();
    copies.add(segment);
    pagesBySegment.put(segment, store.pages());
    return filled.attach(segment, stores.add(segment, store), this);
  }

  /** Deletes a copy. */
  public void dropCopy(int segment) {
    if (copies.contains(segment)) {
      long unused = appendReset(segment);
      copies.remove(segment);
      pagesBySegment.remove(segment);
      stores.drop(segment);
    }
  }
}
