package io.starling.chaos.simulation.world;

import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** What a power loss leaves in the stores of the writes whose journal records it takes. */
record PowerLossPages(BufferedStores stores, RandomGenerator random) {
  /** One page of so many is written, and another one torn. */
  private static final int FATES = 3;

  /** Returns the segments in which an entry is torn. */
  NavigableSet<Integer> write(
      List<JournalRecord> lost, SimulatedJournal journal, Collection<Integer> copies) {
    NavigableSet<Integer> torn = new TreeSet<>();
    lost.forEach(record -> write(record, journal, torn));
    // A start also finds entries torn that the replay then restores.
    copies.stream().filter(segment -> random.nextInt(FATES) == 0).forEach(torn::add);
    return torn;
  }

  /** Each entry that had reached its map is written, torn or lost, independently of the others. */
  private void write(JournalRecord record, SimulatedJournal journal, NavigableSet<Integer> torn) {
    if (!(record instanceof JournalRecord.Written(int segment, Write.Put put))) {
      return;
    }
    for (Write.KeyedEntry each : put.entries()) {
      if (stores.isMapped(segment, each)) {
        switch (random.nextInt(FATES)) {
          case 0 ->
              journal.add(
                  new JournalRecord.Written(
                      segment, new Write.Put(each.entry().version(), List.of(each))));
          case 1 -> {
            journal.add(new JournalRecord.Removed(segment, each.key()));
            torn.add(segment);
          }
          default -> {}
        }
      }
    }
  }
}
