package io.starling.chaos.simulation.world;

import io.starling.gossip.lineage.LineageRecord;
import io.starling.node.replication.protocol.SegmentRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A snapshot of a {@link SimulatedDisk}: what a process that died at that moment would leave. */
public final class DiskImage {
  final List<DiskRecord> journal;
  final SortedMap<Integer, SegmentRecord> records;
  final SortedSet<Integer> copies;
  final SortedMap<Integer, StorePages> pages = new TreeMap<>();
  private final LineageRecord lineage;

  DiskImage(
      List<DiskRecord> journal,
      SortedMap<Integer, SegmentRecord> records,
      SortedSet<Integer> copies,
      SortedMap<Integer, StorePages> pages,
      LineageRecord lineage) {
    this.journal = List.copyOf(journal);
    this.records = new TreeMap<>(records);
    this.copies = new TreeSet<>(copies);
    this.lineage = lineage;
    pages.forEach((segment, each) -> this.pages.put(segment, each.snapshot()));
  }

  public LineageRecord lineage() {
    return lineage;
  }
}
