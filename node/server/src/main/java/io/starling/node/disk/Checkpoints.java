package io.starling.node.disk;

import io.starling.node.loop.StoreThread;
import io.starling.storage.journal.Checkpoint;
import io.starling.storage.journal.FileJournal;
import java.time.Duration;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * Keeps the journal short: makes the stores durable from time to time, and cuts the journal then.
 *
 * <p>Who writes to a page that is on its way to the disk waits, and the loops write to mapped
 * pages. So the stores are synced one by one, no sooner than they must ({@link CheckpointPace}) and
 * with a rest after each, in which copies that are being filled get their turn. And since the
 * members of a segment write the same to their journals, each node waits for another length of it:
 * they would all be slow in the same second otherwise, and no majority in time.
 *
 * <p>A checkpoint also begins once a file of the journal could have been cut for some time. Only
 * whole files are cut, so a node without one to give up syncs nothing, however long it runs. And it
 * begins, without pauses, when the stores have many pages to write ({@link DirtyStores}).
 *
 * <p>Belongs to the thread that syncs the journal, but for what it has the thread of the stores do.
 */
final class Checkpoints {
  private static final long NONE = -1;

  /** No store is so large that the next one has to wait for longer. */
  private static final long REST_NANOS_MAX = 50_000_000;

  /** Of what the journal may grow by: it grows by that much more while the stores are synced. */
  private static final int SPREAD_PART = 4;

  private final FileJournal journal;
  private final Checkpoint checkpoint;
  private final DirtyStores dirty;
  private final DirtyStores.Synced notes;
  private final StoreThread storeThread;
  private final RandomGenerator random;
  private final Limits limits;
  private volatile boolean underWay;
  private long cutAt;

  /** Where the journal ended when the last checkpoint began. */
  private long begunAt;

  private long cutAtNanos = System.nanoTime();

  /** When there last was no file to cut, or the journal was cut. */
  private long nothingToCutAtNanos = cutAtNanos;

  /** The share of the allowed growth at which the next checkpoint begins. */
  private double cutFromShare;

  /** The length that forces the first checkpoint after a crash. */
  private long inheritedLimit;

  /** The position up to which the stores are durable; none: negative. */
  private volatile long storedUpTo = NONE;

  /**
   * The disk is short; or many pages are dirty; or the journal is that of a process that died, as
   * this one may soon.
   */
  private volatile boolean pressing;

  /**
   * When a checkpoint begins at the latest.
   *
   * @param growthBytes that the journal may grow by, given the time since it was last cut
   * @param age for which a full file of the journal is kept
   */
  record Limits(ToLongFunction<Duration> growthBytes, Duration age) {}

  /**
   * What a checkpoint works on.
   *
   * @param notes records durably, with the next sync of the metadata, what a replay may skip
   */
  record Stores(Checkpoint checkpoint, DirtyStores dirty, DirtyStores.Synced notes) {}

  /**
   * @param random another one on each node
   */
  Checkpoints(
      FileJournal journal,
      Stores stores,
      StoreThread storeThread,
      RandomGenerator random,
      Limits limits) {
    this.journal = journal;
    this.checkpoint = stores.checkpoint();
    this.dirty = stores.dirty();
    this.notes = stores.notes();
    this.storeThread = storeThread;
    this.random = random;
    this.limits = limits;
    // What processes before this one left goes with the first record that comes after it.
    this.cutAt = journal.firstPosition();
    this.begunAt = cutAt;
    this.pressing = grownBytes() > 0;
    this.inheritedLimit = pressing ? grownBytes() + 1 : NONE;
    this.cutFromShare = drawn();
  }

  /** Any thread. */
  boolean isUnderWay() {
    return underWay;
  }

  private double drawn() {
    return random.nextDouble(0.5, 1);
  }

  /**
   * Begins with the stores, or cuts the journal, if it is time for that.
   *
   * @param lengthMax bytes of the journal that are too many just now
   * @param syncMetadata called before the journal is cut
   */
  void goOn(long lengthMax, Runnable syncMetadata) {
    if (storedUpTo >= 0) {
      end(syncMetadata);
    }
    long grown = grownBytes();
    boolean manyDirty = dirty.isPressing();
    if (grown >= lengthMax || manyDirty) {
      pressing = true;
    }
    long allowed =
        limits.growthBytes().applyAsLong(Duration.ofNanos(System.nanoTime() - cutAtNanos));
    long cutFrom =
        inheritedLimit == NONE ? (long) Math.ceil(cutFromShare * allowed) : inheritedLimit;
    if (!underWay && (grown >= Math.min(lengthMax, cutFrom) || manyDirty || hasOldFile())) {
      underWay = true;
      begunAt = journal.position();
      dirty.beginSync();
      long growthBytes = Math.max(1, allowed / SPREAD_PART);
      CheckpointPace pace = new CheckpointPace(System.nanoTime(), begunAt, growthBytes);
      storeThread.execute(() -> syncNext(checkpoint.begin(), pace));
    }
  }

  private void end(Runnable syncMetadata) {
    long position = storedUpTo;
    // The floors must be durable before their records are cut or skipped.
    syncMetadata.run();
    checkpoint.cut(position);
    dirty.endSync((segment, upTo) -> {
      if (upTo > position) {
        notes.upTo(segment, upTo);
      }
    });
    cutAt = position;
    cutAtNanos = System.nanoTime();
    nothingToCutAtNanos = cutAtNanos;
    cutFromShare = drawn();
    inheritedLimit = NONE;
    storedUpTo = NONE;
    underWay = false;
    pressing = false;
    syncMetadata.run();
  }

  private boolean hasOldFile() {
    long now = System.nanoTime();
    if (!journal.hasFileBefore(checkpoint.appliedPosition())) {
      nothingToCutAtNanos = now;
      return false;
    }
    return now - nothingToCutAtNanos >= cutFromShare * limits.age().toNanos();
  }

  private void syncNext(Checkpoint.Round round, CheckpointPace pace) {
    long begin = System.nanoTime();
    Runnable next = () -> syncNext(round, pace);
    if (!pressing && !dirty.isPressing() && pace.isAhead(round.done(), journal.position(), begin)) {
      storeThread.executeAfter(REST_NANOS_MAX, next);
    } else if (round.syncNext()) {
      dirty.progress(round.done());
      long rest = dirty.isPressing() ? 0 : Math.min(System.nanoTime() - begin, REST_NANOS_MAX);
      storeThread.executeAfter(rest, next);
    } else {
      storedUpTo = round.position();
      dirty.allSynced();
    }
  }

  /** Bytes that the journal has grown by since the last checkpoint, or that a new one would cut. */
  long grownBytes() {
    return Math.max(journal.position() - begunAt, checkpoint.appliedPosition() - cutAt);
  }
}
