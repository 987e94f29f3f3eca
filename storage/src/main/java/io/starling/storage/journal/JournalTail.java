package io.starling.storage.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prepares the journal of an unclean stop for replay, so that the stores get a prefix of it. */
public final class JournalTail {
  private JournalTail() {}

  /**
   * Syncs the journal, since a replay writes its records to the stores. Call before it is opened.
   *
   * @param powerLost whether unsynced pages may be missing. The journal is then cut at the first
   *     gap after its last known sync. An earlier gap is damage, and left for the replay to report
   * @throws UncheckedIOException if the disk fails
   */
  public static void settle(Path directory, boolean powerLost) {
    if (!Files.isDirectory(directory)) {
      return;
    }
    List<JournalFile> files = new ArrayList<>();
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      for (Path path : FileJournal.sorted(directory)) {
        if (JournalFile.isName(path.getFileName().toString())) {
          files.add(JournalFile.open(path));
        }
      }
      long end = powerLost ? firstUnsyncedGap(files) : Long.MAX_VALUE;
      // Newest first, so that an interrupted attempt leaves the gap to be found again.
      while (!files.isEmpty() && files.getLast().base() > end) {
        files.removeLast().delete();
      }
      names.force(/* metaData= */ true);
      if (end != Long.MAX_VALUE) {
        files.getLast().truncate(end);
      }
      for (JournalFile file : files) {
        file.force();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not sync the journal in " + directory, e);
    } finally {
      files.forEach(JournalFile::close);
    }
  }

  private static long firstUnsyncedGap(List<JournalFile> files) {
    long synced = files.stream().mapToLong(JournalFile::syncedPosition).max().orElse(0);
    List<JournalFile> tail =
        files.stream().filter(file -> file.base() + file.length() > synced).toList();
    ReplaySummary found =
        new JournalReader((position, segment, isPut) -> false, (position, record) -> {}).read(tail);
    return Stream.concat(found.holes().stream(), found.damages().stream())
        .mapToLong(ReplaySummary.Damage::from)
        .filter(from -> from >= synced)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
