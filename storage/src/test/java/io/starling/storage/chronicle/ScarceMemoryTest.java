package io.starling.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class ScarceMemoryTest implements DiskSpace {
  @TempDir private Path directory;
  private boolean scarce;

  @Override
  public boolean hasRoomFor(long bytes) {
    return true;
  }

  @Override
  public boolean isMemoryScarce() {
    return scarce;
  }

  @Test
  void faultsReadSinglePagesOnlyWhileMemoryIsScarce() throws IOException {
    try (StoreCatalogue stores =
        StoreCatalogue.open(directory, PreviousStop.NONE, this, (segment, key) -> {})) {
      SegmentStore store = stores.create(0);
      store.put(Key.of("a"), Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[1]));
      StoreMaintenance maintenance = stores.maintenance(segment -> true);

      scarce = true;
      maintenance.step(0);
      assertTrue(isMappedForRandomReads());
      List<Key> scanned = new ArrayList<>();
      store.scan(0, (key, header, value) -> scanned.add(key));
      assertEquals(List.of(Key.of("a")), scanned);

      scarce = false;
      maintenance.step(0);
      assertFalse(isMappedForRandomReads());
    }
  }

  @Test
  void mappingAStoreForWritingKeepsItsUnsyncedChanges() {
    Entry entry = Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[100]);
    try (StoreCatalogue stores =
        StoreCatalogue.open(directory, PreviousStop.NONE, this, (segment, key) -> {})) {
      SegmentStore store = stores.create(0);
      for (int count = 1; count <= 4; count++) {
        store.put(Key.of("k" + count), entry);
        scarce = !scarce;
        store.expectWrites(Long.MAX_VALUE);
      }
      for (int count = 1; count <= 4; count++) {
        assertEquals(entry, store.get(Key.of("k" + count)));
      }
    }
  }

  private boolean isMappedForRandomReads() throws IOException {
    String files = directory.toRealPath().toString();
    return Files.readAllLines(Path.of("/proc/self/smaps")).stream()
        .dropWhile(line -> !line.contains(files))
        .filter(line -> line.startsWith("VmFlags:"))
        .findFirst()
        .orElseThrow()
        .contains(" rr");
  }
}
