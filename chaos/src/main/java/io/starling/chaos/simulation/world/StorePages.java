package io.starling.chaos.simulation.world;

import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What was done to one store, in order. It outlives the process. What was written past the journal
 * and not synced when power fails may be there or not, each change for itself. What the journal
 * holds as well is lost unless it was synced, so that the replay has to restore it.
 */
final class StorePages {
  private final List<Change> changes = new ArrayList<>();
  private boolean passesJournal = true;
  private int synced;

  private record Change(Consumer<SegmentStore> change, boolean isJournalled) {}

  /** A change of the store. */
  void changed(Consumer<SegmentStore> change) {
    changes.add(new Change(change, !passesJournal));
  }

  /** The journal was told of something: from here on it is told of everything. */
  void journalled() {
    passesJournal = false;
  }

  int length() {
    return changes.size();
  }

  /** The first changes are on disk. */
  void synced(int length) {
    synced = Math.max(synced, length);
  }

  /** A copy of what would outlive the process now. */
  StorePages snapshot() {
    StorePages copy = new StorePages();
    copy.changes.addAll(changes);
    copy.synced = synced;
    copy.lostProcess();
    return copy;
  }

  void lostProcess() {
    passesJournal = false;
    unsynced().removeIf(Change::isJournalled);
  }

  void lostPower(RandomGenerator random) {
    unsynced().removeIf(change -> random.nextBoolean());
    synced = changes.size();
  }

  private List<Change> unsynced() {
    return changes.subList(synced, changes.size());
  }

  /** Does to an empty store what was done to the one of these pages. */
  void replayInto(SegmentStore store) {
    changes.forEach(each -> each.change.accept(store));
  }
}
