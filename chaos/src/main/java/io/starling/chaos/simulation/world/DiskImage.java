package io.starling.chaos.simulation.world;

import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.replication.protocol.SegmentRecord;
import java.util.SortedMap;
import java.util.TreeMap;

/** A snapshot of a {@link SimulatedDisk}: what a process that died at that moment would leave. */
public final class DiskImage {
  final SimulatedJournal journal;
  final JournalNotes notes;
  final SortedMap<Integer, SegmentRecord> records;
  final SortedMap<Integer, StorePages> pages = new TreeMap<>();
  private final LineageRecord lineage;

  DiskImage(
      SimulatedJournal journal,
      JournalNotes notes,
      SortedMap<Integer, SegmentRecord> records,
      SortedMap<Integer, StorePages> pages,
      LineageRecord lineage) {
    this.journal = journal.snapshot();
    this.notes = notes.snapshot(this.journal);
    this.records = new TreeMap<>(records);
    this.lineage = lineage;
    pages.forEach((segment, each) -> this.pages.put(segment, each.snapshot()));
  }

  public LineageRecord lineage() {
    return lineage;
  }
}
