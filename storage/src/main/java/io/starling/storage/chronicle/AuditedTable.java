package io.starling.storage.chronicle;

import io.starling.storage.directory.FileErrors;
import io.starling.storage.mapfile.DamagedFileException;
import io.starling.storage.mapfile.EntryJudge;
import io.starling.storage.mapfile.FileHead;
import io.starling.storage.mapfile.Findings;
import io.starling.storage.mapfile.MapAudit;
import io.starling.storage.segment.LossListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.openhft.chronicle.map.VanillaChronicleMap;

/**
 * A table that was opened, and what the audit of its file found.
 *
 * @param headRight whether the file had its head and its length
 */
record AuditedTable(ChronicleTable table, Findings findings, boolean headRight) {
  /**
   * Opens a file in whatever state it is.
   *
   * @throws DamagedFileException if it is beyond repair, or the disk does not read it
   * @throws IOException for any other cause, which says nothing about its content
   */
  static AuditedTable open(
      TableFiles files, Path path, DiskSpace space, EntryJudge judge, LossListener losses)
      throws IOException {
    try {
      return audit(files, path, space, judge, losses);
    } catch (DamagedFileException damaged) {
      throw damaged;
    } catch (InternalError pageFault) {
      // A file that was restored as a sparse file faults on a full disk, too.
      throw FileErrors.isDiskFull(pageFault, path)
          ? new IOException(path + ": the disk is full", pageFault)
          : new DamagedFileException(FileErrors.describe(pageFault), pageFault);
    } catch (IOException | RuntimeException e) {
      throw new IOException(path + ": " + FileErrors.describe(e), e);
    }
  }

  private static AuditedTable audit(
      TableFiles files, Path path, DiskSpace space, EntryJudge judge, LossListener losses)
      throws IOException {
    boolean headRight = FileHead.check(path, () -> losses.beforeLoss(files.segment()));
    VanillaChronicleMap<byte[], byte[], ?> map = MapFile.open(path);
    try {
      KeySpread spread = new KeySpread(MapFile.shapeOf(map));
      Findings findings =
          MapAudit.run(path, map, judge, (keyHash, chunks) -> spread.add(keyHash, 1, chunks));
      ChronicleTable table =
          ChronicleTable.open(files, space, FixedTable.open(path, map, findings, spread));
      return new AuditedTable(table, findings, headRight);
    } catch (IOException | RuntimeException | Error e) {
      map.close();
      throw e;
    }
  }

  /**
   * In what state a store with these tables is.
   *
   * @param incomplete values of which parts were missing
   */
  static StoreOpening opening(boolean clean, List<AuditedTable> tables, long incomplete) {
    long missing = incomplete + tables.stream().mapToLong(each -> each.findings.missing()).sum();
    long unindexed = tables.stream().mapToLong(each -> each.findings.unindexed()).sum();
    long torn = tables.stream().mapToLong(each -> each.findings.torn()).sum();
    boolean right = tables.stream().allMatch(each -> each.headRight && each.findings.indexRight());
    boolean intact = clean && right && missing == 0 && torn == 0;
    return intact
        ? new StoreOpening.Intact()
        : new StoreOpening.Recovered(missing, unindexed, torn);
  }
}
