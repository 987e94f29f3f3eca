package io.starling.storage.chronicle;

import io.starling.storage.chronicle.StoreOpener.Opened;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.LossListener;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.SegmentTasks;
import io.starling.storage.segment.StoreExtent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;

/**
 * The segment stores in one directory.
 *
 * <p>Thread rule: several stores are opened at once, each in one thread, which calls the hooks;
 * then stores are made, found and dropped by the loops that own them, while one disk thread syncs
 * them all. They are prepared in any thread.
 */
public final class StoreCatalogue implements AutoCloseable {
  private final Path directory;

  /** Kept open, for a process that has no file to spare must be able to sync all the same. */
  private final FileChannel names;

  private final DiskSpace space;
  private final Hooks hooks;
  private final AtomicLong generations;
  private final MapHeads heads = new MapHeads();
  private final ConcurrentSkipListMap<Integer, ChronicleSegmentStore> stores =
      new ConcurrentSkipListMap<>();
  private final SortedMap<Integer, StoreOpening> openings = new ConcurrentSkipListMap<>();

  private volatile boolean namesChanged;

  private StoreCatalogue(
      Path directory, FileChannel names, DiskSpace space, Hooks hooks, long firstGeneration) {
    this.directory = directory;
    this.names = names;
    this.space = space;
    this.hooks = hooks;
    this.generations = new AtomicLong(firstGeneration);
  }

  /**
   * Opens every store in a directory, which is made if it is not there.
   *
   * @param stop how whoever used the directory last has ended
   * @throws UncheckedIOException if the directory cannot be read
   */
  public static StoreCatalogue open(
      Path directory, PreviousStop stop, DiskSpace space, DamageListener damageListener) {
    return open(directory, stop, space, new Hooks(damageListener, segment -> {}, Runnable::run));
  }

  /** The same with all hooks. */
  public static StoreCatalogue open(
      Path directory, PreviousStop stop, DiskSpace space, Hooks hooks) {
    ChronicleRuntime.prepare();
    try {
      Files.createDirectories(directory);
      SortedMap<Integer, SegmentFiles> found = SegmentFiles.in(directory);
      StoreCatalogue catalogue =
          new StoreCatalogue(
              directory,
              FileChannel.open(directory, StandardOpenOption.READ),
              space,
              hooks,
              SegmentFiles.nextGeneration(directory));
      // Loads Chronicle Map here, not on the loop that creates the first store.
      byte[] _ = MapFile.head(TableShape.ENTRIES, catalogue.heads);
      if (found.isEmpty()) {
        // If the library does not work on this JDK, the start fails, not every incoming copy.
        MapFile.builder(TableShape.ENTRIES).create().close();
      }
      SegmentTasks.start(
              "starling-audit",
              found.keySet(),
              segment ->
                  catalogue.openOne(segment, Objects.requireNonNull(found.get(segment)), stop))
          .finish();
      return catalogue;
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + directory, e);
    }
  }

  private void openOne(int segment, SegmentFiles files, PreviousStop stop) {
    Opened opened = opener(segment).open(files, stop);
    stores.put(segment, opened.store());
    openings.put(segment, opened.opening());
  }

  private StoreOpener opener(int segment) {
    TableFiles files =
        new TableFiles(
            directory, segment, TableFiles.ENTRIES, generations, heads, hooks.background());
    return new StoreOpener(
        files, space, key -> hooks.damage().damaged(segment, key), hooks.losses());
  }

  /** How each store was found that was there when the directory was opened, by segment. */
  public SortedMap<Integer, StoreOpening> openings() {
    return Collections.unmodifiableSortedMap(openings);
  }

  /** The stores there are, by segment; a view that follows every change. */
  public Map<Integer, ChronicleSegmentStore> stores() {
    return Collections.unmodifiableMap(stores);
  }

  /** The maintenance for the event loop that owns these segments. */
  public StoreMaintenance maintenance(IntPredicate owned) {
    return new StoreMaintenance(stores, owned);
  }

  /** The store of a segment, if there is one. */
  public Optional<SegmentStore> find(int segment) {
    return Optional.ofNullable(stores.get(segment));
  }

  /**
   * Makes the empty store of a segment that has none.
   *
   * @throws StoreFullException if the disk has no room for its files
   * @throws IllegalStateException if the segment has a store
   */
  public SegmentStore create(int segment) {
    return prepare(segment, StoreExtent.UNKNOWN).add();
  }

  /**
   * Makes an empty store that is not in the catalogue yet, nor found by the next who opens the
   * directory. Blocks, and may be called in any thread.
   *
   * @param expected has room for so much, if the disk has it: a store that grows copies itself each
   *     time
   * @throws StoreFullException if the disk has no room for its files
   */
  public PreparedStore prepare(int segment, StoreExtent expected) {
    StoreOpener opener = opener(segment);
    return new Prepared(segment, opener.storeIn(opener.prepare(TableShape.holding(expected))));
  }

  /** A store of this catalogue to be. */
  private final class Prepared implements PreparedStore {
    private final int segment;
    private final ChronicleSegmentStore store;

    Prepared(int segment, ChronicleSegmentStore store) {
      this.segment = segment;
      this.store = store;
    }

    @Override
    public SegmentStore store() {
      return store;
    }

    @Override
    public SegmentStore add() {
      if (stores.containsKey(segment)) {
        discard();
        throw new IllegalStateException("segment " + segment + " already has a store");
      }
      store.publish();
      stores.put(segment, store);
      namesChanged = true;
      return store;
    }

    @Override
    public void discard() {
      store.drop(hooks.background());
    }
  }

  /**
   * Closes the store of a segment, if there is one; nobody finds it again.
   *
   * @param deleter deletes its files, which waits for the disk
   */
  public void drop(int segment, Executor deleter) {
    ChronicleSegmentStore store = stores.remove(segment);
    if (store != null) {
      store.drop(deleter);
    }
  }

  /** Makes the names of new stores durable: the journal is of no use to a store without files. */
  public void syncNames() {
    if (namesChanged) {
      namesChanged = false;
      try {
        names.force(/* metaData= */ true);
      } catch (IOException e) {
        throw new UncheckedIOException("could not sync " + directory, e);
      }
    }
  }

  /**
   * Makes durable all that was put into any store before this call. Blocks; never on a loop.
   *
   * @throws UncheckedIOException if the disk failed: what is durable is then unknown
   */
  public void syncAll() {
    stores.values().forEach(SegmentStore::sync);
  }

  /** Syncs and closes all stores; to be called when no loop uses them any more. */
  @Override
  public void close() {
    syncAll();
    stores.values().forEach(SegmentStore::close);
    try {
      names.close();
    } catch (IOException e) {
      throw new UncheckedIOException("could not close " + directory, e);
    }
  }

  /**
   * What the stores need from their owner.
   *
   * @param background runs slow file operations in order, off the event loops
   */
  public record Hooks(DamageListener damage, LossListener losses, Executor background) {}

  /** Hears of entries that a scan found damaged, in the thread of the scan. */
  @FunctionalInterface
  public interface DamageListener {
    void damaged(int segment, Key key);
  }
}
