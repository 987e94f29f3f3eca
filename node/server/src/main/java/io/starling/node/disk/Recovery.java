package io.starling.node.disk;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replay.FloorRecords;
import io.starling.node.replay.JournalReplay;
import io.starling.node.replay.LoadRecords;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.chronicle.StoreOpening;
import io.starling.storage.chronicle.StoreOpening.Intact;
import io.starling.storage.chronicle.StoreOpening.Quarantined;
import io.starling.storage.chronicle.StoreOpening.Recovered;
import io.starling.storage.directory.DataDirectory;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.JournalTail;
import io.starling.storage.journal.ReplaySummary;
import io.starling.storage.metadata.MetadataStore;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a start makes of what the last stop left. A copy of which acknowledged data may be missing
 * is marked suspect, on disk, before anything relies on it.
 */
final class Recovery {
  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  /** Says whether the last process synced its journal before it acknowledged. */
  private static final String DURABILITY = "durability";

  /** A process that is killed in the middle of a write tears one entry, which the journal holds. */
  private static final int TORN_ENTRIES_MAX = 1;

  private final DataDirectory directory;
  private final MetadataStore metadata;
  private final RecordedSegments segments;
  private final DiskSettings settings;
  private final FailureMark failure;

  Recovery(
      DataDirectory directory,
      MetadataStore metadata,
      RecordedSegments segments,
      DiskSettings settings,
      FailureMark failure) {
    this.directory = directory;
    this.metadata = metadata;
    this.segments = segments;
    this.settings = settings;
    this.failure = failure;
  }

  boolean wasCleanStop() {
    return directory.previousStop() == PreviousStop.CLEAN;
  }

  /**
   * Power loss takes what was not synced; only {@code sync} had synced all that it acknowledged.
   */
  void markSuspects() {
    byte[] durability = metadata.get(DURABILITY);
    boolean synced =
        durability != null && new String(durability, StandardCharsets.UTF_8).equals("sync");
    if (directory.previousStop() == PreviousStop.MACHINE_STOPPED
        && (!synced || directory.recoveryBrokeOff())) {
      LOG.warn(
          "Machine stopped without a clean shutdown; local replicas must be verified"
              + " before they count towards a quorum");
      segments.all().keySet().forEach(segment -> mark(segment, CopyMarks::asSuspect));
    }
    if (failure.isThere()) {
      LOG.warn(
          "Local replicas must be verified before they count towards a quorum: {}",
          failure.isDiskError()
              ? "a disk sync failed before the last stop"
              : "the previous start failed while opening the stores");
      segments.all().keySet().forEach(segment -> mark(segment, CopyMarks::asSuspect));
    }
    // A stop in the middle of a sync leaves part of it. What the next start would trust because of
    // the new durability must be suspect before.
    metadata.sync();
    if (!settings.syncBeforeAcknowledging()) {
      noteDurability("everysec");
    }
  }

  /** See {@link JournalTail#settle}. */
  void settleJournal() {
    if (!wasCleanStop()) {
      JournalTail.settle(directory.journal(), mayHaveLostPages());
    }
  }

  private boolean mayHaveLostPages() {
    return directory.previousStop() == PreviousStop.MACHINE_STOPPED || failure.isDiskError();
  }

  /** What the process before this one has acknowledged may still be in memory only. */
  private void noteSync(FileJournal journal) {
    if (settings.syncBeforeAcknowledging()) {
      long _ = journal.sync();
      noteDurability("sync");
    }
  }

  private void noteDurability(String durability) {
    long _ = metadata.put(DURABILITY, durability.getBytes(StandardCharsets.UTF_8));
    metadata.sync();
  }

  /**
   * Does to the stores again what the journal says, and judges what was found. After a clean stop
   * they hold it all, and a journal whose end was damaged since would take them back.
   *
   * @param memoryBytes that can cache the stores' files
   */
  void replay(FileJournal journal, StoreCatalogue stores, Notes notes, long memoryBytes) {
    JournalReplay replay =
        new JournalReplay(journal, stores.stores(), notes.floors(), notes.loads());
    ReplaySummary summary = replay.check(!wasCleanStop());
    if (!wasCleanStop()) {
      for (ReplaySummary again : replay.apply(memoryBytes)) {
        summary = summary.isDamaged(directory.previousStop()) ? summary : again;
      }
    }
    if (!wasCleanStop() && summary.records() > 0) {
      LOG.info(
          "Replayed {} journal records{}",
          summary.records(),
          directory.wasSyncedStop() ? "" : " after an unclean shutdown");
    }
    if (summary.isDamaged(directory.previousStop())) {
      LOG.warn("The journal is damaged; verifying all local replicas: {}", summary);
      segments.all().keySet().forEach(segment -> mark(segment, CopyMarks::asMissingEntries));
    }
    judge(stores.openings(), replay);
    judgeMissing(stores);
    long _ = metadata.sync();
    noteSync(journal);
  }

  /** What is noted beside the journal. */
  record Notes(FloorRecords floors, LoadRecords loads) {}

  private void judge(SortedMap<Integer, StoreOpening> openings, JournalReplay replay) {
    openings.forEach((segment, opening) -> {
      switch (opening) {
        case Intact intact -> {}
        case Recovered recovered -> {
          if (isDamaged(recovered, replay.replays(segment) ? TORN_ENTRIES_MAX : 0)) {
            LOG.warn(
                "Segment {}: {}; verifying the local replica and repairing it from other members",
                segment,
                recovered);
            // The replay has restored the entries that a power loss tore.
            mark(segment, mayHaveLostPages() ? CopyMarks::asTorn : CopyMarks::asMissingEntries);
          } else if (wasCleanStop() && !failure.isThere()) {
            LOG.warn("Segment {}: repaired a damaged file index", segment);
          }
        }
        case Quarantined quarantined -> {
          LOG.warn(
              "Segment {}: files quarantined ({}); refilling from other members, if any has a copy",
              segment,
              quarantined.reason());
          mark(segment, marks -> CopyMarks.LOST);
        }
      }
    });
  }

  /**
   * Whether more is wrong than a process leaves that was killed in the middle of a write. A torn
   * stretch of a machine that stopped may have been an entry older than the journal.
   *
   * @param torn entries that the journal has given back
   */
  private boolean isDamaged(Recovered recovered, int torn) {
    return switch (directory.wasSyncedStop() ? PreviousStop.CLEAN : directory.previousStop()) {
      case CLEAN -> recovered.missing() + recovered.unindexed() + recovered.torn() > 0;
      case NONE, PROCESS_DIED ->
          recovered.missing() > torn || recovered.unindexed() > TORN_ENTRIES_MAX;
      case MACHINE_STOPPED -> recovered.missing() > torn || recovered.torn() > 0;
    };
  }

  /** A member whose store is not there has lost everything, whatever happened to it. */
  private void judgeMissing(StoreCatalogue stores) {
    segments
        .all()
        .forEach((segment, record) -> {
          if (hadCopy(record) && stores.find(segment).isEmpty()) {
            LOG.warn(
                "Segment {}: files missing; refilling from other members, if any has a copy",
                segment);
            mark(segment, marks -> CopyMarks.LOST);
          }
        });
  }

  /** Only a founder is a member before it has a copy. A staged learner may already be a member. */
  private boolean hadCopy(SegmentRecord record) {
    Configuration known = record.chain().known();
    return known.hasMember(directory.nodeId())
        ? record.marks().base() > 0 || known.members().size() > 1 || known.wasForcedSince(0)
        : record.marks().isStagedFor(known.epoch() + 1);
  }

  /** Marks a copy and syncs the mark. */
  void markDurably(int segment, UnaryOperator<CopyMarks> change) {
    mark(segment, change);
    long _ = metadata.sync();
  }

  private void mark(int segment, UnaryOperator<CopyMarks> change) {
    SegmentRecord record = segments.all().get(segment);
    if (record != null) {
      segments.put(new SegmentRecord(record.chain(), change.apply(record.marks())));
    }
  }
}
