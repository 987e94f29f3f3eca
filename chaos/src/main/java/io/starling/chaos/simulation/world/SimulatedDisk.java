package io.starling.chaos.simulation.world;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.CopyWorker;
import io.starling.chaos.simulation.world.SyncQueue.Request;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.replay.FloorRecords;
import io.starling.node.replay.LoadRecords;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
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
 * time ({@link SyncQueue}); it covers first the journal, then the records.
 *
 * <p>The death of a process loses records that no sync has written yet; the journal is in the page
 * cache and survives. Power loss takes the journal back to some point behind its last sync; pages
 * of the stores may be ahead of it then, for the system writes them when it likes.
 *
 * <p>Each store has pages of its own ({@link StorePages}). A {@link SimulatedCheckpoint} syncs them
 * and cuts the journal, and a start runs the server's replay over them.
 *
 * <p>A full disk refuses what would make the journal longer and new copies; records wait for room.
 */
public final class SimulatedDisk implements WriteAheadLog {
  /** How long records wait before they look for room again. */
  private static final long ROOM_NANOS = 10_000_000;

  private final EventQueue queue;
  private final RandomGenerator random;
  private final Observer observer;
  private final SimulatedWorker worker;
  private final SyncQueue syncs = new SyncQueue();
  private SimulatedJournal journal = new SimulatedJournal();
  private JournalNotes notes = new JournalNotes(journal);
  private @Nullable SimulatedCheckpoint checkpoint;
  private long checkpointBegunNanos;
  private SortedMap<Integer, SegmentRecord> records = new TreeMap<>();
  private SortedMap<Integer, StorePages> pagesBySegment = new TreeMap<>();
  private BufferedStores stores;
  private long syncedLength;
  private long underWayLength;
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
    stores.recover(journal, notes, pagesBySegment);
  }

  /** The process stops as planned, and has the time to write back about half of its buffers. */
  public void stopProcess() {
    syncAtOnce();
    stores.writeBack(segment -> (segment + length()) % 2 == 0);
    new SimulatedCheckpoint(stores, pagesBySegment.values()).runAtOnce(journal, notes);
  }

  private FloorRecords floors() {
    return new FloorRecords(this, notes);
  }

  /** The number of records that checkpoints have cut from the journal. */
  public long cutLength() {
    return journal.firstPosition();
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
    return append(new JournalRecord.Written(segment, write));
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return append(new JournalRecord.Removed(segment, key));
  }

  @Override
  public long appendReset(int segment) {
    return append(new JournalRecord.Reset(segment));
  }

  private long append(JournalRecord entry) {
    needRoom();
    StorePages pages = pagesBySegment.get(entry.segment());
    if (pages != null) {
      pages.journalled();
    }
    journal.add(entry);
    return journal.position();
  }

  /** The position of the last record of the journal. */
  public long length() {
    return journal.position();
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
    syncJournal(() -> {
      lineage = record;
      then.run();
    });
  }

  public LineageRecord lineage() {
    return lineage;
  }

  /** Rises whenever the journal or the record of a segment is written. */
  public long changeCount() {
    return journal.position() + recordsStored;
  }

  /** The longest sync that has ended since the last call, or is still running. */
  public long takeLongestSyncNanos() {
    long longest =
        Math.max(longestSyncNanos, syncs.isSyncing() ? queue.nowNanos() - syncBegunNanos : 0);
    longestSyncNanos = 0;
    return longest;
  }

  public DiskImage snapshot() {
    return new DiskImage(journal, notes, records, pagesBySegment, lineage);
  }

  /** Returns to a snapshot, once; no process may run. */
  public void restore(DiskImage image) {
    journal = image.journal;
    notes = image.notes;
    records = image.records;
    pagesBySegment = image.pages;
    lineage = image.lineage();
    syncAtOnce();
  }

  /** Makes durable what the store of a segment holds past the journal. */
  public void store(int segment, Runnable then) {
    StorePages pages = pagesBySegment.get(segment);
    int length = pages == null ? 0 : pages.length();
    long position = length();
    Runnable sync =
        () -> {
          if (pages != null) {
            pages.synced(length);
            new LoadRecords(notes).note(segment, position);
          }
        };
    request(new Request(null, /* journal= */ true, sync, then));
  }

  /** Makes the journal durable as it is now. */
  public void syncJournal(Runnable then) {
    request(new Request(null, /* journal= */ true, null, then));
  }

  private void request(Request request) {
    syncs.add(request);
    if (!syncs.isSyncing()) {
      beginSync();
    }
  }

  private void beginSync() {
    syncs.begin();
    underWayLength = syncs.syncsJournal() ? length() : syncedLength;
    if (syncs.syncsJournal()
        && checkpoint == null
        && queue.nowNanos() - checkpointBegunNanos >= stores.checkpointNanos()) {
      checkpointBegunNanos = queue.nowNanos();
      checkpoint = new SimulatedCheckpoint(stores, pagesBySegment.values());
    }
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

  private void endSync() {
    longestSyncNanos = Math.max(longestSyncNanos, queue.nowNanos() - syncBegunNanos);
    syncedLength = Math.max(syncedLength, underWayLength);
    if (checkpoint != null
        && syncs.syncsJournal()
        && checkpoint.goOn(journal, notes, syncedLength)) {
      checkpoint = null;
    }
    List<Request> done = syncs.end(full);
    done.forEach(this::store);
    if (syncs.hasWaiting()) {
      beginSync();
    }
    done.forEach(request -> request.then().run());
  }

  private void store(Request request) {
    Runnable pages = request.pages();
    if (pages != null) {
      pages.run();
    }
    SegmentRecord record = request.record();
    if (record != null) {
      records.put(record.chain().known().segment(), record);
      recordsStored++;
      notes.syncBehind(syncedLength);
    }
  }

  /**
   * The process died: nobody waits any more. If the sync under way had come to the records, some
   * were written; the journal was synced before.
   */
  public void lostProcess() {
    session++;
    List<Request> underWay = syncs.abandon();
    int written = random.nextInt(underWay.size() + 1);
    if (written > 0) {
      syncedLength = Math.max(syncedLength, underWayLength);
    }
    underWay.subList(0, written).forEach(this::store);
    stores.end();
    checkpoint = null;
    notes.lostProcess();
    pagesBySegment.values().forEach(StorePages::lostProcess);
  }

  /** The system has written all of the journal, though nobody has asked for it. */
  public void syncAtOnce() {
    syncedLength = journal.position();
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
    int unsynced = Math.toIntExact(length() - syncedLength);
    List<JournalRecord> lost = journal.loseFrom(syncedLength + random.nextInt(unsynced + 1));
    SortedSet<Integer> torn =
        withPages
            ? new PowerLossPages(stores, random).write(lost, journal, copies())
            : new TreeSet<>();
    syncedLength = journal.position();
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
    return pagesBySegment.containsKey(segment);
  }

  /** The segments of which there are copies. */
  public Collection<Integer> copies() {
    return List.copyOf(pagesBySegment.keySet());
  }

  /** Opens the copy of a segment, or an empty one. */
  public SegmentCopy openCopy(int segment, Version floor) {
    StorePages pages = pagesBySegment.get(segment);
    Version purged = pages == null ? Version.ZERO : floors().purgedThrough(segment);
    if (pages == null) {
      needRoom();
      pages = new StorePages();
      pages.journalled();
      pagesBySegment.put(segment, pages);
    }
    SegmentStore store = stores.open(segment, pages);
    SegmentCopy copy = SegmentCopy.open(segment, store, floors(), floors().floorOf(segment, floor));
    copy.resumeFrom(purged);
    return copy;
  }

  /**
   * Damages some entries of one store: a bit has flipped. Its pages are whole, so that it is over
   * with the process.
   *
   * @return false if there is nothing to damage
   */
  public boolean damage(RandomGenerator chance) {
    return stores.damage(chance);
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
    if (hasCopy(segment) || !floors().floorOf(segment, Version.ZERO).equals(Version.ZERO)) {
      return openCopy(segment, Version.ZERO);
    }
    needRoom();
    pagesBySegment.put(segment, store.pages());
    return filled.attach(segment, stores.add(segment, store), floors());
  }

  /** Deletes a copy. */
  public void dropCopy(int segment) {
    if (hasCopy(segment)) {
      long _ = floors().appendReset(segment);
      pagesBySegment.remove(segment);
      stores.drop(segment);
    }
  }
}
