package io.starling.node.eviction;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.storage.eviction.AccessSketch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of the accesses to one segment's keys. A primary keeps them in a sketch. Any
 * other node sends them to the primary: the keys that it has read, and its sketch if it has led.
 */
final class SegmentAccesses {
  private static final int CELLS_MIN = 1 << 8;

  /** A resize then takes some milliseconds. */
  private static final int CELLS_MAX = 1 << 20;

  /** About 80 kB. */
  private static final int PART_CELLS = 1 << 14;

  /** Further reads within one interval are not reported. Hot keys are among the first. */
  private static final int READS_MAX = 1_024;

  private static final long REPORT_INTERVAL_NANOS = 100_000_000;

  private @Nullable AccessSketch sketch;
  private int partsSent;
  private ByteString.@Nullable Output reads;
  private long firstReadNanos;

  AccessSketch sketch(long nowMillis) {
    if (sketch == null) {
      sketch = new AccessSketch(CELLS_MIN, nowMillis);
    }
    return sketch;
  }

  /** Gives a primary's sketch one or two cells for each key. Returns the cells that it wrote. */
  int fit(long keys, long nowMillis) {
    AccessSketch own = sketch(nowMillis);
    int wanted = cellsFor(keys);
    partsSent = 0;
    reads = null;
    // It shrinks a little later, so that it is not resized again and again.
    if (wanted <= own.cells() && cellsFor(keys + keys / 8) >= own.cells()) {
      return 0;
    }
    int work = Math.max(wanted, own.cells());
    own.resize(wanted);
    return work;
  }

  private static int cellsFor(long keys) {
    return Integer.highestOneBit(2 * Math.clamp(keys, CELLS_MIN, CELLS_MAX) - 1);
  }

  /** This node has answered a read in place of the primary. */
  void readHere(long keyHash, long nowNanos) {
    if (reads == null) {
      reads = ByteString.newOutput();
      firstReadNanos = nowNanos;
    }
    if (reads.size() < READS_MAX * Long.BYTES) {
      reads.write(ByteBuffer.allocate(Long.BYTES).putLong(keyHash).array(), 0, Long.BYTES);
    }
  }

  void reportReads(EvictableSegment segment, long nowNanos) {
    if (reads != null && nowNanos - firstReadNanos >= REPORT_INTERVAL_NANOS) {
      segment.reportUse(reads.toByteString(), ByteString.EMPTY);
      reads = null;
    }
  }

  /** Sends the next part of the sketch, and drops it after the last. Returns the cells sent. */
  int handOver(EvictableSegment segment, long nowMillis) {
    AccessSketch own = sketch;
    if (own == null) {
      return 0;
    }
    byte[] part = own.encode(partsSent++, PART_CELLS, nowMillis);
    segment.reportUse(ByteString.EMPTY, UnsafeByteOperations.unsafeWrap(part));
    if (partsSent == own.partCount(PART_CELLS)) {
      sketch = null;
      partsSent = 0;
    }
    return PART_CELLS;
  }
}
