package io.starling.storage.chronicle;

import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.DamagedFileException;
import io.starling.storage.mapfile.FileHead;
import io.starling.storage.segment.LossListener;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens the store of one segment in whatever state its files are.
 *
 * <pre>
 * the machine went on -> open the newest files
 * the machine stopped -> open the oldest files, which were whole at the last sync
 * head damaged twice, or the disk does not read a file -> put it aside
 * any other error -> fail, and leave the file in place
 * </pre>
 *
 * Either way every entry is checked, and the index written anew unless it agrees with them.
 */
final class StoreOpener {
  private static final String QUARANTINE = "quarantine";

  private final TableFiles entryFiles;
  private final TableFiles partFiles;
  private final DiskSpace space;
  private final Consumer<Key> damageListener;
  private final LossListener losses;

  StoreOpener(
      TableFiles entryFiles, DiskSpace space, Consumer<Key> damageListener, LossListener losses) {
    this.losses = losses;
    this.entryFiles = entryFiles;
    this.partFiles = entryFiles.ofKind(TableFiles.PARTS);
    this.space = space;
    this.damageListener = damageListener;
  }

  /** A store and how it was found. */
  record Opened(ChronicleSegmentStore store, StoreOpening opening) {}

  /** Makes the empty store of a segment that has no files. */
  ChronicleSegmentStore create() {
    return storeIn(ChronicleTable.create(entryFiles, space, TableShape.ENTRIES));
  }

  /**
   * Makes the table of an empty store in a shape, or in the usual one if the disk has no room for
   * that.
   */
  ChronicleTable prepare(TableShape shape) {
    try {
      return ChronicleTable.prepare(entryFiles, space, shape);
    } catch (StoreFullException full) {
      return ChronicleTable.prepare(entryFiles, space, TableShape.ENTRIES);
    }
  }

  /** The empty store with an empty table. */
  ChronicleSegmentStore storeIn(ChronicleTable table) {
    return new ChronicleSegmentStore(entryFiles, space, damageListener, table, null, 0);
  }

  Opened open(SegmentFiles found, PreviousStop stop) {
    try {
      boolean powerLost = stop == PreviousStop.MACHINE_STOPPED;
      SegmentFiles written = powerLost ? withoutBlank(found) : found;
      if (written.entries().isEmpty()) {
        return powerLost && !found.entries().isEmpty()
            ? neverSynced(found)
            : quarantined(written, "the entry file is missing");
      }
      boolean blankParts = written.parts().isEmpty() && anyHasRoomForHead(found.parts());
      deleteAllBut(written.entries(), found.entries());
      deleteAllBut(written.parts(), found.parts());
      SegmentFiles chosen = chosen(written, !powerLost);
      try {
        return opened(chosen, stop, blankParts);
      } catch (DamagedFileException e) {
        return quarantined(chosen, "unreadable files: " + e.getMessage());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not open segment " + entryFiles.segment(), e);
    }
  }

  /** Without the files that were made since the last sync and never written. */
  private static SegmentFiles withoutBlank(SegmentFiles found) {
    return new SegmentFiles(notBlank(found.entries()), notBlank(found.parts()));
  }

  private static List<Path> notBlank(List<Path> paths) {
    return paths.stream().filter(path -> !isBlank(path)).toList();
  }

  /** What the disk does not read was written. */
  private static boolean isBlank(Path path) {
    try {
      return FileHead.isBlank(path);
    } catch (DamagedFileException damagedSector) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("could not open " + path, e);
    }
  }

  private static void deleteAllBut(List<Path> kept, List<Path> paths) {
    paths.stream().filter(path -> !kept.contains(path)).forEach(TableFiles::delete);
  }

  /**
   * The store was made since the last sync: the journal holds all that was in it. The new file is
   * there before the others go: of a segment without any file the journal counts for nothing.
   */
  private Opened neverSynced(SegmentFiles found) {
    losses.beforeBlankFile(entryFiles.segment(), !anyHasRoomForHead(found.entries()));
    ChronicleSegmentStore store = create();
    deleteAllBut(List.of(), found.entries());
    deleteAllBut(List.of(), found.parts());
    return new Opened(store, new StoreOpening.Recovered(0, 0, 0));
  }

  private Opened opened(SegmentFiles chosen, PreviousStop stop, boolean blankParts)
      throws IOException {
    EntryRecords records = new EntryRecords();
    PartRecords partRecords = new PartRecords();
    Path entriesPath = chosen.entries().getFirst();
    AuditedTable entries = AuditedTable.open(entryFiles, entriesPath, space, records, losses);
    List<AuditedTable> tables = new ArrayList<>(List.of(entries));
    ValueParts parts = null;
    for (Path path : chosen.parts()) {
      PartRecords found = new PartRecords();
      try {
        AuditedTable partsTable = AuditedTable.open(partFiles, path, space, found, losses);
        tables.add(partsTable);
        parts = new ValueParts(partsTable.table());
        partRecords = found;
      } catch (DamagedFileException e) {
        losses.beforeLoss(entryFiles.segment());
        putAside(List.of(path), TableFiles.PARTS);
      }
    }
    if (parts != null) {
      parts.sweep(records.largeValues().keySet());
    } else if (chosen.parts().isEmpty() && !records.largeValues().isEmpty()) {
      reportMissingParts(records, stop, blankParts);
    }
    ChronicleSegmentStore store =
        new ChronicleSegmentStore(
            entryFiles, space, damageListener, entries.table(), parts, records.usedBytes());
    long incomplete = removeIncomplete(store, records, partRecords);
    return new Opened(store, AuditedTable.opening(stop == PreviousStop.CLEAN, tables, incomplete));
  }

  private static boolean anyHasRoomForHead(List<Path> paths) {
    return paths.stream().anyMatch(path -> path.toFile().length() >= FileHead.LENGTH);
  }

  private void reportMissingParts(EntryRecords records, PreviousStop stop, boolean blank) {
    int segment = entryFiles.segment();
    if (stop != PreviousStop.MACHINE_STOPPED) {
      losses.beforeLoss(segment);
    } else if (blank) {
      losses.beforeBlankFile(segment, /* truncated= */ false);
    } else {
      losses.beforeMissingValues(
          segment, records.largeValues().values().stream().map(large -> large.key()).toList());
    }
  }

  /** Forgets the large values of which parts are missing, and counts them. */
  private static long removeIncomplete(
      ChronicleSegmentStore store, EntryRecords records, PartRecords parts) {
    long removed = 0;
    for (var large : records.largeValues().entrySet()) {
      if (!parts.hasAll(large.getKey(), large.getValue().length())) {
        store.remove(large.getValue().key());
        removed++;
      }
    }
    return removed;
  }

  private SegmentFiles chosen(SegmentFiles found, boolean newest) throws IOException {
    return new SegmentFiles(one(found.entries(), newest), one(found.parts(), newest));
  }

  /** Keeps one file, on disk: the newest of two was perhaps never synced. */
  private List<Path> one(List<Path> paths, boolean newest) throws IOException {
    if (paths.size() <= 1) {
      return paths;
    }
    Path kept = newest ? paths.getLast() : paths.getFirst();
    TableFiles.force(kept);
    TableFiles.force(entryFiles.directory());
    for (Path path : paths) {
      if (!path.equals(kept)) {
        TableFiles.delete(path);
      }
    }
    return List.of(kept);
  }

  private Opened quarantined(SegmentFiles found, String reason) throws IOException {
    losses.beforeLoss(entryFiles.segment());
    ChronicleSegmentStore store = create();
    putAside(found.entries(), TableFiles.ENTRIES);
    putAside(found.parts(), TableFiles.PARTS);
    return new Opened(store, new StoreOpening.Quarantined(reason));
  }

  /** Puts a file aside, in the place of the one put aside before. */
  private void putAside(List<Path> paths, String kind) throws IOException {
    Path aside = Files.createDirectories(entryFiles.directory().resolve(QUARANTINE));
    for (Path path : paths) {
      Path target = aside.resolve(entryFiles.segment() + "." + kind);
      Files.move(path, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
