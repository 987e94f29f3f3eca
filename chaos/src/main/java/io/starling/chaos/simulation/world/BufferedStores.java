package io.starling.chaos.simulation.world;

import io.starling.node.replay.FloorRecords;
import io.starling.node.replay.JournalReplay;
import io.starling.node.replay.LoadRecords;
import io.starling.storage.buffer.BufferAllowance;
import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.segment.SegmentStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The stores of one process, behind the server's {@link WriteBehind}. */
public final class BufferedStores {
  private static final long TURN_NANOS = 100_000;
  private static final int SYNC_BYTES_MIN = 256;
  private static final int SYNC_BYTES_DOUBLINGS = 10;
  private static final int DELAY_FACTOR = 8;

  /** Simulated stores are tiny, so shares far above the server's keep changes buffered as long. */
  private static final double[] SHARES = {0, 0, 0, 1.0 / 6, 1, 4};

  private static final int JOURNAL_RECORDS_DOUBLINGS = 13;

  /** Memory and disk space allow nothing in one period of so many. */
  private static final int PERIODS = 4;

  private static final long PERIOD_NANOS = 3_000_000_000L;

  /** The least time between two checkpoints, by process. One process in four makes none. */
  private static final long[] CHECKPOINT_NANOS = {0, 300_000_000, 3_000_000_000L, Long.MAX_VALUE};

  private static final int MEMORY_DOUBLINGS = 24;

  /** Of the entries of a damaged store one of at most so many is damaged. */
  private static final int DAMAGED_ONE_OF = 100;

  private final SimulatedDisk disk;
  private final EventQueue queue;
  private final SimulatedDisk.Observer node;
  private final WriteBehind buffer;
  private final TreeMap<Integer, SimulatedStore> maps = new TreeMap<>();
  private final TreeMap<Integer, SimulatedStore> unopened = new TreeMap<>();
  private final TreeMap<Integer, Long> drained = new TreeMap<>();
  private final BufferAllowance allowance;
  private final long checkpointNanos;
  private boolean ended;
  private boolean syncsMaps;

  BufferedStores(
      SimulatedDisk disk, EventQueue queue, SimulatedDisk.Observer node, RandomGenerator random) {
    this.disk = disk;
    this.queue = queue;
    this.node = node;
    int drawn = random.nextInt(SYNC_BYTES_DOUBLINGS * SHARES.length * JOURNAL_RECORDS_DOUBLINGS);
    long syncAt = (long) SYNC_BYTES_MIN << (drawn % SYNC_BYTES_DOUBLINGS);
    drawn /= SYNC_BYTES_DOUBLINGS;
    this.checkpointNanos = CHECKPOINT_NANOS[(drawn / SHARES.length) % CHECKPOINT_NANOS.length];
    this.allowance =
        new BufferAllowance(SHARES[drawn % SHARES.length], 1L << (drawn / SHARES.length));
    long delayAt = DELAY_FACTOR * syncAt;
    this.buffer =
        new WriteBehind(
            new Journal(),
            new WriteBehind.Limits(syncAt, Long.MAX_VALUE, delayAt, DELAY_FACTOR * delayAt),
            queue.nowNanos());
  }

  /** Opens the maps that earlier processes left, and replays the journal over them. */
  void recover(SimulatedJournal journal, JournalNotes notes, SortedMap<Integer, StorePages> pages) {
    pages.forEach((segment, each) -> unopened.put(segment, newMap(segment, each)));
    JournalReplay replay =
        new JournalReplay(journal, unopened, new FloorRecords(disk, notes), new LoadRecords(notes));
    replay.check(/* replays= */ true);
    // From one pass for each store to one for all.
    replay.apply(1L << (journal.position() % MEMORY_DOUBLINGS));
    long _ = notes.sync();
  }

  /** The store of a segment, which is created if there is none. */
  SegmentStore open(int segment, StorePages pages) {
    SimulatedStore map = maps.containsKey(segment) ? maps.get(segment) : unopened.remove(segment);
    if (map == null) {
      map = newMap(segment, pages);
    }
    maps.put(segment, map);
    return buffer.open(segment, map);
  }

  long checkpointNanos() {
    return checkpointNanos;
  }

  long appliedPosition() {
    return buffer.appliedPosition();
  }

  /** The positions up to which the stores that were drained since the last call lack nothing. */
  SortedMap<Integer, Long> takeDrained() {
    SortedMap<Integer, Long> taken = new TreeMap<>(drained);
    drained.clear();
    return taken;
  }

  /** Writes back the buffers of some segments, as a stop does. The journal must be synced. */
  void writeBack(Predicate<Integer> inTime) {
    buffer.stop();
    buffer.flush(
        buffer.backlog().stream().map(WriteBehind.Backlog::segment).filter(inTime).toList());
  }

  /** A new store that is filled past the journal, and that no loop has yet. */
  public static final class Prepared {
    private final SimulatedStore map;
    private final StorePages pages;

    private Prepared(SimulatedStore map, StorePages pages) {
      this.map = map;
      this.pages = pages;
    }

    public SegmentStore map() {
      return map;
    }

    StorePages pages() {
      return pages;
    }
  }

  public Prepared prepare(int segment) {
    StorePages pages = new StorePages();
    return new Prepared(newMap(segment, pages), pages);
  }

  private SimulatedStore newMap(int segment, StorePages pages) {
    return new SimulatedStore(
        pages,
        key -> {
          if (!buffer.supersedes(segment, key)) {
            node.passedOver(segment, key);
          }
        },
        node.checksEntries());
  }

  SegmentStore add(int segment, Prepared prepared) {
    drop(segment);
    maps.put(segment, prepared.map);
    return buffer.open(segment, prepared.map);
  }

  void drop(int segment) {
    maps.remove(segment);
    unopened.remove(segment);
    drained.remove(segment);
    buffer.drop(segment);
  }

  List<SimulatedStore> maps() {
    return ended ? List.of() : List.copyOf(maps.values());
  }

  /** The process has died. Its maps stay in the page cache. */
  void end() {
    ended = true;
    buffer.stop();
  }

  /** Frees the buffers, which are off the heap. */
  public void close() {
    buffer.close();
  }

  /** Whether an entry has reached its map, so that the system may have written its page. */
  boolean isMapped(int segment, Write.KeyedEntry written) {
    SimulatedStore map = maps.get(segment);
    return map != null && map.holds(written);
  }

  boolean damage(RandomGenerator chance) {
    List<SimulatedStore> open = maps();
    return !open.isEmpty()
        && open.get(chance.nextInt(open.size())).damage(chance, chance.nextInt(1, DAMAGED_ONE_OF));
  }

  /** Damages the matching entries that have reached their maps. */
  public void damageAll(Predicate<Key> which) {
    maps().forEach(map -> map.keys().stream().filter(which).forEach(map::damage));
  }

  public void tick() {
    buffer.tick(queue.nowNanos());
  }

  public boolean isBacklogged() {
    return buffer.isBacklogged();
  }

  public boolean isRoundFull() {
    return buffer.isRoundFull();
  }

  /** The version of each key with a value. Damaged entries count, and the node notices nothing. */
  public Map<Key, Version> values(int segment) {
    SimulatedStore map = Objects.requireNonNull(maps.get(segment));
    SegmentStore store = buffer.open(segment, map);
    Map<Key, Version> values = new LinkedHashMap<>();
    SegmentStore.EntryVisitor collect =
        (key, header, value) -> {
          if (!header.isTombstone()) {
            values.put(key, header.version());
          }
          return true;
        };
    map.withoutDamage(
        () -> IntStream.range(0, store.sliceCount()).forEach(slice -> store.scan(slice, collect)));
    return values;
  }

  private final class Journal implements WriteBehind.Disk {
    @Override
    public long journalPosition() {
      return disk.length();
    }

    @Override
    public long syncedPosition() {
      return node.awaitsJournalSync() ? disk.syncedLength() : disk.length();
    }

    @Override
    public void sync(Runnable then) {
      disk.syncJournal(then);
    }

    @Override
    public void later(Runnable task) {
      queue.after(TURN_NANOS, task);
    }

    @Override
    public long spareBytes() {
      return Long.MAX_VALUE;
    }

    @Override
    public BufferAllowance allowance() {
      return queue.nowNanos() / PERIOD_NANOS % PERIODS == 0 ? BufferAllowance.NONE : allowance;
    }

    @Override
    public boolean isBehind() {
      return syncsMaps;
    }

    /** The disk takes as long as a sync for the pages of every fourth segment. */
    @Override
    public void drained(WriteBehind.Drained store) {
      drained.put(store.segment(), store.position());
      if (allowance.share() > 0 && store.segment() % 4 == 0 && !syncsMaps) {
        syncsMaps = true;
        disk.whenFileMade(() -> syncsMaps = false);
      }
    }

    @Override
    public void usingReserve(Runnable write) {
      write.run();
    }
  }
}
