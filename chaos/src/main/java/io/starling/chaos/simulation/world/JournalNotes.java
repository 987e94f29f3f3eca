package io.starling.chaos.simulation.world;

import io.starling.storage.metadata.MetadataStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a replay reads: floors, and the records to skip. A note becomes durable only
 * after the records that were in the journal when it was put.
 */
final class JournalNotes implements MetadataStore {
  private final SimulatedJournal journal;
  private final TreeMap<String, byte[]> current = new TreeMap<>();
  private final TreeMap<String, byte[]> durable = new TreeMap<>();
  private final Deque<Put> unsynced = new ArrayDeque<>();
  private long ticket;

  private record Put(long journalPosition, Runnable store) {}

  JournalNotes(SimulatedJournal journal) {
    this.journal = journal;
  }

  /** What would outlive the process now, beside a copy of the journal. */
  JournalNotes snapshot(SimulatedJournal beside) {
    JournalNotes copy = new JournalNotes(beside);
    copy.durable.putAll(durable);
    copy.lostProcess();
    return copy;
  }

  void lostProcess() {
    unsynced.clear();
    current.clear();
    current.putAll(durable);
  }

  /** Syncs the notes that a journal which is synced up to a position allows. */
  void syncBehind(long journalPosition) {
    while (!unsynced.isEmpty() && unsynced.element().journalPosition <= journalPosition) {
      unsynced.remove().store.run();
    }
  }

  @Override
  public byte @Nullable [] get(String name) {
    return current.get(name);
  }

  @Override
  public SortedMap<String, byte[]> withPrefix(String prefix) {
    return new TreeMap<>(current.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  @Override
  public long put(String name, byte[] value) {
    current.put(name, value);
    unsynced.add(new Put(journal.position(), () -> durable.put(name, value)));
    return ++ticket;
  }

  /** The journal must be synced. */
  @Override
  public long sync() {
    syncBehind(journal.position());
    return ticket;
  }

  @Override
  public void close() {}
}
