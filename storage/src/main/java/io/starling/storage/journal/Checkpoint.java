package io.starling.storage.journal;

import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.segment.SegmentStore;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Moves what the journal holds into the stores for good, so that the journal stays short.
 *
 * <p>A write enters the journal before its store, so the loops are given time between taking the
 * position and syncing: what was recorded up to the position is then in its store.
 */
public final class Checkpoint {
  private final FileJournal journal;
  private final StoreCatalogue stores;
  private final TurnBarrier loops;
  private final LongSupplier appliedPosition;

  /** For stores that are written directly. */
  public Checkpoint(FileJournal journal, StoreCatalogue stores, TurnBarrier loops) {
    this(journal, stores, loops, journal::position);
  }

  /**
   * @param appliedPosition of the journal, up to which no change is waiting in a buffer
   */
  public Checkpoint(
      FileJournal journal, StoreCatalogue stores, TurnBarrier loops, LongSupplier appliedPosition) {
    this.appliedPosition = appliedPosition;
    this.journal = journal;
    this.stores = stores;
    this.loops = loops;
  }

  /**
   * Syncs the stores; blocks for long. The journal may be synced meanwhile.
   *
   * @return the position up to which every write is durable in its store
   * @throws java.io.UncheckedIOException if the disk failed
   */
  public long syncStores() {
    Round round = begin();
    boolean goesOn = true;
    while (goesOn) {
      goesOn = round.syncNext();
    }
    return round.position();
  }

  /** The position up to which a checkpoint that began now would let the journal be cut. */
  public long appliedPosition() {
    return appliedPosition.getAsLong();
  }

  /** Begins to sync the stores, for somebody who has something else to do between two of them. */
  public Round begin() {
    long position = appliedPosition.getAsLong();
    loops.awaitTurns();
    return new Round(position, List.<SegmentStore>copyOf(stores.stores().values()));
  }

  /** The stores that hold what the journal held when this began, one after the other. */
  public static final class Round {
    private final long position;
    private final List<SegmentStore> stores;
    private int synced;

    private Round(long position, List<SegmentStore> stores) {
      this.position = position;
      this.stores = stores;
    }

    /** The part of the stores that is synced, 0 to 1. */
    public double done() {
      return stores.isEmpty() ? 1 : (double) synced / stores.size();
    }

    /**
     * Syncs one more store; blocks.
     *
     * @return false if there was none left: all is durable up to the {@link #position}
     * @throws java.io.UncheckedIOException if the disk failed
     */
    public boolean syncNext() {
      if (synced == stores.size()) {
        return false;
      }
      stores.get(synced).sync();
      synced++;
      return true;
    }

    /** Where the journal ended when this began. */
    public long position() {
      return position;
    }
  }

  /**
   * Gives up what the journal holds up to a position that {@link #syncStores} has answered, or a
   * round has come to its end for. In the thread that syncs the journal.
   */
  public void cut(long position) {
    journal.cutBefore(position);
  }

  /** Waits for the loops. */
  @FunctionalInterface
  public interface TurnBarrier {
    /** Returns when every loop has ended the turn that it was in when this was called. */
    void awaitTurns();
  }
}
