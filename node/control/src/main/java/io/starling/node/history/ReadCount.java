package io.starling.node.history;

/** Reads of one segment that copies other than the primary's have answered, and what they took. */
public record ReadCount(long reads, long bytesIn, long bytesOut, long processorNanos) {
  static final ReadCount ZERO = new ReadCount(0, 0, 0, 0);

  ReadCount plus(ReadCount other) {
    return new ReadCount(
        reads + other.reads,
        bytesIn + other.bytesIn,
        bytesOut + other.bytesOut,
        processorNanos + other.processorNanos);
  }
}
