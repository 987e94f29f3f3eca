package io.starling.node.transaction.evaluation;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What a transaction has read or needs, by segment. */
public final class ReadSet {
  public static final long BYTES_MAX = 64L << 20;

  private final NavigableMap<Integer, SegmentReads> segments = new TreeMap<>();

  /** Makes the segment a participant. */
  public SegmentReads of(int segment) {
    return segments.computeIfAbsent(segment, unused -> new SegmentReads());
  }

  /** In ascending order. */
  public List<Integer> segments() {
    return List.copyOf(segments.keySet());
  }

  public List<Integer> incomplete() {
    return segments.keySet().stream().filter(segment -> of(segment).isIncomplete()).toList();
  }

  /** Forgets what was read under a segment's grant. */
  public void unlocked(int segment) {
    segments.put(segment, of(segment).unlocked());
  }

  public long bytes() {
    return segments.values().stream().mapToLong(SegmentReads::bytes).sum();
  }

  boolean isOutOfMemory() {
    return segments.values().stream().anyMatch(SegmentReads::isOutOfMemory);
  }
}
