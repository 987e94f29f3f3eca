package io.starling.antientropy.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopySnapshotTest {
  private static final int KEYS = 200;

  private static final class Run implements CopySnapshot.Keeper {
    final Map<Key, Entry> expected = new TreeMap<>();
    final Map<Key, Entry> found = new TreeMap<>();
    final List<String> failures = new ArrayList<>();
    final CopySnapshot snapshot;

    Run(SegmentCopy copy, FakeStore store) {
      expected.putAll(store.content());
      expected.values().removeIf(Entry::isTombstone);
      snapshot = copy.snapshot(this);
    }

    boolean step() {
      List<KeyedEntry> heads = snapshot.nextHeads();
      if (heads != null) {
        heads.forEach(head -> keep(head.key(), head.entry()));
      }
      return heads != null;
    }

    int finish() {
      int steps = 0;
      while (step()) {
        steps++;
      }
      snapshot.close();
      return steps;
    }

    @Override
    public void keep(Key key, Entry original) {
      if (found.put(key, original) != null) {
        failures.add("twice: " + key);
      }
    }

    @Override
    public boolean isBacklogged() {
      return false;
    }

    @Override
    public void failed(String reason) {
      failures.add(reason);
    }
  }

  private final FakeStore store = new FakeStore();
  private final SegmentCopy copy = SegmentCopy.open(0, store, new FakeLog(), Version.ZERO);
  private long sequence;

  @RepeatedTest(60)
  void overlappingSnapshotsYieldEachOriginalOnce(RepetitionInfo seed) {
    Random random = new Random(seed.getCurrentRepetition());
    List<Run> runs = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      if (i == 200 || i == 300) {
        runs.add(new Run(copy, store));
      }
      Key key = Samples.key(random.nextInt(KEYS));
      Run run = runs.isEmpty() ? null : runs.get(random.nextInt(runs.size()));
      switch (random.nextInt(10)) {
        case 0 -> store.slices(8 << random.nextInt(4));
        case 1 -> copy.forget(key);
        case 2 -> {
          if (run != null) {
            run.step();
          }
        }
        case 3 -> {
          Entry old = run == null ? null : run.expected.get(key);
          if (old != null) {
            copy.replace(List.of(new KeyedEntry(key, old)));
          }
        }
        case 4 -> {
          store.fullAfter(0);
          assertThrows(
              StoreFullException.class,
              () -> copy.apply(Samples.put(key, Samples.value(next(), "x".repeat(4_000)))));
          store.fullAfter(Integer.MAX_VALUE);
        }
        default -> {
          Write write = Samples.write(random, next(), KEYS);
          if (!(write instanceof Write.Floor)) {
            copy.apply(write);
          }
        }
      }
    }
    for (Run run : runs) {
      run.finish();
      assertEquals(List.of(), run.failures);
      assertEquals(run.expected, run.found);
    }
    assertFalse(copy.snapshots().any());
  }

  @ParameterizedTest
  @CsvSource({"60000, 1", "1, 60000"})
  void aSliceOfLargeEntriesTakesSeveralSteps(int keyBytes, int valueBytes) {
    store.slices(1);
    List<Key> keys =
        IntStream.range(0, 150).mapToObj(i -> Key.of(i + "k".repeat(keyBytes))).toList();
    keys.forEach(key -> set(key, "v".repeat(valueBytes)));
    Run run = new Run(copy, store);
    run.step();
    assertTrue(run.found.size() < 40);
    keys.subList(0, 50).forEach(key -> set(key, "later"));
    assertTrue(run.finish() >= 3);
    assertEquals(List.of(), run.failures);
    assertEquals(run.expected, run.found);
  }

  @Test
  void anEntryThatVanishesFailsIt() {
    set(Samples.key(1), "a");
    Run run = new Run(copy, store);
    copy.forgetDamaged(List.of(Samples.key(1)));
    run.finish();
    assertEquals(List.of("the copy is damaged: found 0 of 1 keys"), run.failures);
  }

  @Test
  void aHalfLoadedValueIsLeftOut() {
    set(StoredKeys.head(DatabaseMap.STAGING_SPACE, Samples.key(1)), "a");
    Run run = new Run(copy, store);
    run.finish();
    assertEquals(List.of(), run.failures);
    assertEquals(Map.of(), run.found);
  }

  @Test
  void aFloorFailsIt() {
    set(Samples.key(1), "a");
    Run run = new Run(copy, store);
    copy.apply(new Write.Floor(next()));
    assertEquals(1, run.failures.size());
    assertFalse(copy.snapshots().any());
  }

  private void set(Key key, String value) {
    copy.apply(Samples.put(key, Samples.value(next(), value)));
  }

  private Version next() {
    return Samples.at(1, ++sequence);
  }
}
