package io.starling.node.disk;

import io.starling.node.replay.LoadRecords;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.storage.chronicle.ChronicleSegmentStore;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.journal.ReplaySummary;
import io.starling.storage.segment.LossListener;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a missing or unusable file means for its copy. The mark is synced before the file is
 * replaced: after a crash in between, the store would look intact.
 *
 * <p>A lost copy keeps no former base, even if some of its entries remain. With one, a merge could
 * take its missing keys for deleted and discard their last copy.
 */
final class FileLosses implements LossListener {
  private static final Logger LOG = LoggerFactory.getLogger(FileLosses.class);

  private final Recovery recovery;
  private final FileJournal journal;
  private final LoadRecords loads;
  private final boolean pageCacheSurvived;
  private @Nullable Set<Key> largeInJournal;

  /**
   * @param pageCacheSurvived whether neither a reboot nor a known disk error explains a blank file
   */
  FileLosses(Recovery recovery, FileJournal journal, LoadRecords loads, boolean pageCacheSurvived) {
    this.recovery = recovery;
    this.journal = journal;
    this.loads = loads;
    this.pageCacheSurvived = pageCacheSurvived;
  }

  @Override
  public synchronized void beforeLoss(int segment) {
    LOG.warn(
        "Segment {}: a file is missing, truncated or unreadable; the local replica is lost",
        segment);
    recovery.markDurably(segment, marks -> CopyMarks.LOST);
  }

  @Override
  public synchronized void beforeBlankFile(int segment, boolean truncated) {
    if (pageCacheSurvived) {
      beforeLoss(segment);
    } else if (truncated) {
      LOG.warn("Segment {}: its file is empty; only writes in the journal are restored", segment);
      recovery.markDurably(segment, CopyMarks::asDamaged);
    }
  }

  @Override
  public synchronized void beforeMissingValues(int segment, List<Key> keys) {
    if (largeInJournal == null) {
      largeInJournal = scanJournal();
    }
    if (!largeInJournal.containsAll(keys)) {
      beforeLoss(segment);
    }
  }

  /** The keys to which the replay will write a large value. */
  private Set<Key> scanJournal() {
    Set<Key> keys = new HashSet<>();
    ReplaySummary _ =
        journal.replay(
            loads.validRecords(),
            (position, record) -> {
              if (record instanceof Written(int segment, Write.Put put)) {
                put.entries().stream()
                    .filter(each ->
                        each.entry().value().length > ChronicleSegmentStore.INLINE_LENGTH_MAX)
                    .forEach(each -> keys.add(each.key()));
              }
            });
    return keys;
  }
}
