package io.starling.chaos.simulation.world;

import io.starling.storage.entry.Write;
import java.util.List;
import java.util.SortedSet;
import java.util.random.RandomGenerator;

/** What a power loss leaves in the stores of the writes whose journal records it takes. */
record PowerLossPages(BufferedStores stores, RandomGenerator random) {
  /** One page of so many is written, and another one torn. */
  static final int FATES = 3;

  /** Each entry that had reached its map is written, torn or lost, independently of the others. */
  void write(DiskRecord record, List<DiskRecord> journal, SortedSet<Integer> torn) {
    if (!(record instanceof DiskRecord.Written(int segment, Write.Put put))) {
      return;
    }
    for (Write.KeyedEntry each : put.entries()) {
      if (stores.isMapped(segment, each)) {
        switch (random.nextInt(FATES)) {
          case 0 ->
              journal.add(
                  new DiskRecord.Written(
                      segment, new Write.Put(each.entry().version(), List.of(each))));
          case 1 -> {
            journal.add(new DiskRecord.Removed(segment, each.key()));
            torn.add(segment);
          }
          default -> {}
        }
      }
    }
  }
}
