package io.starling.chaos.simulation.world;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A store whose entries can be damaged: they then fail to be read, and a scan passes over them; or,
 * if nobody checks, they are as good as never written. It tells its pages of each change.
 */
final class SimulatedStore implements SegmentStore {
  private final StorePages pages;
  private final Consumer<Key> passedOver;
  private final boolean checks;
  private final HeapSegmentStore entries = new HeapSegmentStore();
  private final TreeSet<Key> damaged = new TreeSet<>();

  /**
   * @param pages have the first entries, if any
   * @param passedOver told of damaged entries that a scan meets
   * @param checks whether damage is noticed
   */
  SimulatedStore(StorePages pages, Consumer<Key> passedOver, boolean checks) {
    this.pages = pages;
    this.passedOver = passedOver;
    this.checks = checks;
    pages.replayInto(entries);
  }

  /** Damages about one entry of so many, at least one; false if there is none. */
  boolean damage(RandomGenerator random, int oneOf) {
    List<Key> keys = keys();
    if (keys.isEmpty()) {
      return false;
    }
    damage(keys.get(random.nextInt(keys.size())));
    keys.stream().filter(key -> random.nextInt(oneOf) == 0).forEach(this::damage);
    return true;
  }

  List<Key> keys() {
    List<Key> keys = new ArrayList<>();
    for (int slice = 0; slice < entries.sliceCount(); slice++) {
      entries.scan(slice, (key, header, value) -> keys.add(key));
    }
    return keys;
  }

  void damage(Key key) {
    if (checks) {
      damaged.add(key);
    } else {
      entries.remove(key);
    }
  }

  /** Whether an entry cannot be read. */
  boolean isDamaged() {
    return !damaged.isEmpty();
  }

  /** The repair of a damaged entry writes an equal one, which is not here until it is put. */
  boolean holds(Write.KeyedEntry written) {
    return !damaged.contains(written.key()) && written.entry().equals(entries.get(written.key()));
  }

  /** Lets a checker read all entries as they were written. */
  void withoutDamage(Runnable read) {
    List<Key> hidden = List.copyOf(damaged);
    damaged.clear();
    read.run();
    damaged.addAll(hidden);
  }

  private void requireSound(Key key) {
    if (!damaged.isEmpty() && damaged.contains(key)) {
      throw new DamagedEntryException(key);
    }
  }

  @Override
  public @Nullable Entry get(Key key) {
    requireSound(key);
    return entries.get(key);
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    requireSound(key);
    return entries.header(key);
  }

  @Override
  public void put(Key key, Entry entry) {
    entries.put(key, entry);
    damaged.remove(key);
    pages.changed(store -> store.put(key, entry));
  }

  @Override
  public void remove(Key key) {
    entries.remove(key);
    damaged.remove(key);
    pages.changed(store -> store.remove(key));
  }

  @Override
  public void clear() {
    entries.clear();
    damaged.clear();
    pages.changed(SegmentStore::clear);
  }

  @Override
  public long entryCount() {
    return entries.entryCount();
  }

  @Override
  public long usedBytes() {
    return entries.usedBytes();
  }

  @Override
  public int sliceCount() {
    return entries.sliceCount();
  }

  @Override
  public void scan(int slice, EntryVisitor visitor) {
    entries.scan(
        slice,
        (key, header, value) -> {
          if (damaged.contains(key)) {
            passedOver.accept(key);
            return true;
          }
          return visitor.visit(key, header, value);
        });
  }

  @Override
  public void sync() {}

  @Override
  public void close() {}
}
