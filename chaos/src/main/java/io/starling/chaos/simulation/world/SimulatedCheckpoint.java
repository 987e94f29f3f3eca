package io.starling.chaos.simulation.world;

import io.starling.node.replay.LoadRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;

/**
 * One checkpoint. It takes two syncs of the journal, and a process may die between them: with the
 * first the stores become durable, with the second the notes, and the journal is cut.
 */
final class SimulatedCheckpoint {
  private final List<Runnable> storeSyncs = new ArrayList<>();
  private final long appliedPosition;
  private final SortedMap<Integer, Long> drained;
  private boolean storesSynced;

  /** Begins together with a sync of the journal. */
  SimulatedCheckpoint(BufferedStores stores, Collection<StorePages> pages) {
    this.appliedPosition = stores.appliedPosition();
    this.drained = stores.takeDrained();
    for (StorePages each : pages) {
      int length = each.length();
      storeSyncs.add(() -> each.synced(length));
    }
  }

  /** A sync of the journal has ended. Returns whether the checkpoint has ended too. */
  boolean goOn(SimulatedJournal journal, JournalNotes notes, long syncedPosition) {
    if (storesSynced) {
      cut(journal, notes, syncedPosition);
      return true;
    }
    syncStores(notes);
    return false;
  }

  /** The journal must be synced. */
  void runAtOnce(SimulatedJournal journal, JournalNotes notes) {
    syncStores(notes);
    cut(journal, notes, journal.position());
  }

  private void syncStores(JournalNotes notes) {
    storeSyncs.forEach(Runnable::run);
    drained.forEach(new LoadRecords(notes)::raise);
    storesSynced = true;
  }

  private void cut(SimulatedJournal journal, JournalNotes notes, long syncedPosition) {
    notes.syncBehind(syncedPosition);
    journal.cutBefore(appliedPosition);
  }
}
