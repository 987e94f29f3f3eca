package io.starling.forecast.history;

/** What is remembered of a segment: what its primary sees, and the reads of other copies. */
public enum SegmentQuantity implements Quantity {
  /** Commands carried out that can only read. */
  READS(1),
  /** Commands carried out that may write. */
  WRITES(2),
  /** Commands refused for want of room, of copies or of a primary. */
  TURNED_AWAY(3),
  /** Bytes that came in: mostly of writes. */
  BYTES_IN(4),
  /** Bytes that went out, to clients and backups: mostly of reads. */
  BYTES_OUT(5),
  /** Seconds that a processor worked for it. */
  PROCESSOR_SECONDS(6),
  /**
   * Seconds that its writes waited for a majority, all together: over the writes, their latency.
   */
  COMMIT_SECONDS(7),
  /** Bytes that its copy takes, times seconds. */
  SIZE_SECONDS(8);

  private final int column;

  SegmentQuantity(int column) {
    this.column = column;
  }

  @Override
  public int column() {
    return column;
  }
}
