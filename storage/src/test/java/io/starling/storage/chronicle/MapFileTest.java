package io.starling.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.directory.PreviousStop;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MapFileTest {
  /** Length, magic and checksum at the end of the first page. */
  private static final int SEAL_OFFSET = 4080;

  private static final int PAGE = 4096;

  @TempDir private Path directory;

  @Test
  void createsTheSameBytesAsChronicleMap() throws IOException {
    ChronicleRuntime.prepare();
    TableFiles files = filesIn(directory);
    for (TableShape shape :
        List.of(
            TableShape.ENTRIES,
            TableShape.PARTS,
            TableShape.PARTS.shrunkFor(0, 0),
            TableShape.partsFor(3_000_000),
            TableShape.holding(new StoreExtent(200_000, 9_000_000)))) {
      Path reference = files.next();
      MapFile.builder(shape).createPersistedTo(reference.toFile()).close();
      FixedTable table = FixedTable.create(files, bytes -> true, shape);
      table.publish();
      table.close();
      byte[] ours = Files.readAllBytes(table.path());
      Arrays.fill(ours, SEAL_OFFSET, PAGE, (byte) 0);
      assertArrayEquals(
          Files.readAllBytes(reference), Arrays.copyOf(ours, ours.length - PAGE), shape::toString);
    }
  }

  @Test
  void reportsAFullDiskOnlyIfItIsFull() {
    Path missing = directory.resolve("unmounted");
    StoreFullException other =
        assertThrows(
            StoreUnavailableException.class,
            () ->
                FixedTable.create(filesIn(missing), DiskSpace.of(missing, 1), TableShape.ENTRIES));
    assertTrue(other.getMessage().contains("no such file"), other::getMessage);
    StoreFullException full =
        assertThrows(
            StoreFullException.class,
            () -> FixedTable.create(filesIn(directory), bytes -> false, TableShape.ENTRIES));
    assertEquals(StoreFullException.class, full.getClass());
  }

  @Test
  void aFileThatCannotBeOpenedIsNotQuarantined() throws IOException {
    Path unopenable = Files.createDirectory(filesIn(directory).next());
    UncheckedIOException failure =
        assertThrows(
            UncheckedIOException.class,
            () ->
                StoreCatalogue.open(
                    directory, PreviousStop.CLEAN, bytes -> true, (segment, key) -> {}));
    assertTrue(failure.getCause().getMessage().contains(unopenable.toString()));
    assertArrayEquals(new File[] {unopenable.toFile()}, directory.toFile().listFiles());
  }

  @Test
  void aLossIsAnnouncedBeforeTheDamagedFileIsReplaced() throws IOException {
    Path damaged = Files.write(filesIn(directory).next(), new byte[100]);
    List<File> seen = new ArrayList<>();
    var hooks =
        new StoreCatalogue.Hooks(
            (segment, key) -> {},
            segment -> seen.addAll(List.of(directory.toFile().listFiles())),
            Runnable::run);
    StoreCatalogue.open(directory, PreviousStop.CLEAN, bytes -> true, hooks).close();
    assertEquals(List.of(damaged.toFile()), seen);
  }

  private static TableFiles filesIn(Path directory) {
    return new TableFiles(
        directory, 3, TableFiles.ENTRIES, new AtomicLong(), new MapHeads(), Runnable::run);
  }
}
