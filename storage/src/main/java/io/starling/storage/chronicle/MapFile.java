package io.starling.storage.chronicle;

import io.starling.storage.mapfile.ChronicleHeader;
import io.starling.storage.mapfile.FileHead;
import io.starling.storage.segment.StoreFullException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import net.openhft.chronicle.hash.ChronicleHashClosedException;
import net.openhft.chronicle.hash.Data;
import net.openhft.chronicle.hash.impl.util.CanonicalRandomAccessFiles;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import net.openhft.chronicle.map.ExternalMapQueryContext;
import net.openhft.chronicle.map.MapAbsentEntry;
import net.openhft.chronicle.map.VanillaChronicleMap;
import org.jspecify.annotations.Nullable;

/**
 * Chronicle Map as it is used here: dense files and no extra tiers, for a file that is to grow in
 * place can fail half way and fault on the hole; no checksums, for what is stored has its own; and
 * the head of each file sealed.
 */
final class MapFile {
  private static final long CACHED_BYTES_MIN = 512 << 10;

  /** Caching a larger file could take longer than its table has left before it is full. */
  private static final long CACHED_BYTES_MAX = 32 << 20;

  private MapFile() {}

  /**
   * Makes an empty map that has no name yet: on a file that was left half made, the next opening
   * would wait for a minute.
   *
   * @throws StoreFullException if there is no room for the file
   */
  static ChronicleMap<byte[], byte[]> create(
      Path path, TableShape shape, DiskSpace space, TableFiles files) {
    Path unfinished = TableFiles.unfinished(path);
    if (!space.hasRoomFor(shape.fileBytes())) {
      throw new StoreFullException(
          "not enough disk space for " + shape.fileBytes() + " bytes in " + path);
    }
    try {
      FileHead.lay(unfinished, head(shape, files.heads()), isCached(shape));
      return open(unfinished);
    } catch (IOException e) {
      StoreFullException refusal = CreateFailures.report(files.directory(), e);
      if (Files.exists(unfinished)) {
        TableFiles.delete(unfinished);
      }
      throw refusal;
    }
  }

  /**
   * The first page of an empty map. The first call in a process loads the library, which is slow.
   */
  static byte[] head(TableShape shape, MapHeads heads) throws IOException {
    byte[] head = heads.find(shape);
    if (head == null) {
      head = ChronicleHeader.of(builder(shape));
      heads.note(shape, head);
    }
    return head;
  }

  /** Gives a map that {@link #create} made its name, so that it is found from then on. */
  static void publish(Path path, ChronicleMap<byte[], byte[]> map) {
    try {
      Files.move(TableFiles.unfinished(path), path, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      map.close();
      throw new UncheckedIOException("could not rename the new map file to " + path, e);
    }
  }

  /** Gives up a map that {@link #create} made. */
  static void discard(Path path, ChronicleMap<byte[], byte[]> map) {
    map.close();
    TableFiles.delete(TableFiles.unfinished(path));
  }

  /** Opens a file whose head has been checked; its slices are still to be audited. */
  static VanillaChronicleMap<byte[], byte[], ?> open(Path path) throws IOException {
    File file = path.toFile().getCanonicalFile();
    ChronicleMap<byte[], byte[]> map = builder(TableShape.ENTRIES).createPersistedTo(file);
    // The library holds a descriptor to add tiers, which are off, and to lock the file, which the
    // directory lock covers. A mapping outlives its descriptor, so stores need none.
    CanonicalRandomAccessFiles.releaseSharedFileLock(file);
    CanonicalRandomAccessFiles.release(file);
    return (VanillaChronicleMap<byte[], byte[], ?>) map;
  }

  /** What is found in the file wins over what a builder says. */
  static TableShape shapeOf(ChronicleMap<byte[], byte[]> map) {
    VanillaChronicleMap<?, ?, ?> vanilla = (VanillaChronicleMap<?, ?, ?>) map;
    return new TableShape(
        Math.toIntExact(vanilla.chunkSize),
        vanilla.actualSegments,
        Math.toIntExact(vanilla.maxEntriesPerHashLookup),
        Math.toIntExact(vanilla.actualChunksPerSegmentTier));
  }

  /** Inserts for a key that is absent. False if there is no room; then nothing has changed. */
  static boolean inserted(ExternalMapQueryContext<byte[], byte[], ?> query, Data<byte[]> value) {
    @Nullable MapAbsentEntry<byte[], byte[]> absent = query.absentEntry();
    if (absent == null) {
      throw new IllegalStateException("the key to insert already exists");
    }
    try {
      absent.doInsert(value);
      return true;
    } catch (ChronicleHashClosedException closed) {
      throw closed;
    } catch (IllegalStateException | IllegalArgumentException full) {
      return false;
    }
  }

  /** The same for a key that was not asked for yet. */
  static boolean inserted(ChronicleMap<byte[], byte[]> map, Data<byte[]> key, Data<byte[]> value) {
    try (ExternalMapQueryContext<byte[], byte[], ?> query = map.queryContext(key)) {
      query.updateLock().lock();
      return inserted(query, value);
    }
  }

  static ChronicleMapBuilder<byte[], byte[]> builder(TableShape shape) {
    return ChronicleMapBuilder.of(byte[].class, byte[].class)
        .actualSegments(shape.slices())
        .entriesPerSegment(shape.entriesPerSlice())
        .entries((long) shape.slices() * shape.entriesPerSlice())
        .actualChunkSize(shape.chunkSize())
        .actualChunksPerSegmentTier(shape.chunksPerSlice())
        .allowSegmentTiering(false)
        .sparseFile(false)
        .checksumEntries(false)
        .putReturnsNull(true)
        .skipCloseOnExitHook(true);
  }

  private static boolean isCached(TableShape shape) {
    return !shape.holdsParts()
        && shape.fileBytes() >= CACHED_BYTES_MIN
        && shape.fileBytes() <= CACHED_BYTES_MAX;
  }
}
