package io.starling.node.load;

/**
 * What was asked of a segment at this node since the node started.
 *
 * @param reads commands carried out that can only read
 * @param writes commands carried out that may write
 * @param appends writes of the primary that this node was to hold as a backup or learner
 * @param turnedAway commands refused for want of room, of copies or of a primary
 * @param bytesIn of the arguments of commands, and of appends
 * @param bytesOut of replies, and of writes sent to recipients
 * @param bytesWritten keys and values of the segment's writes, once each
 * @param extraEntries entries of those writes, besides the first of each
 * @param evaluatedNanos CPU time of its expensive requests; see {@link EvaluationTimer}
 */
public record DemandCount(
    long reads,
    long writes,
    long appends,
    long turnedAway,
    long bytesIn,
    long bytesOut,
    long bytesWritten,
    long extraEntries,
    long evaluatedNanos) {
  /** Before anything was asked. */
  public static final DemandCount ZERO = new DemandCount(0, 0, 0, 0, 0, 0, 0);

  /** A count of plain commands. */
  public DemandCount(
      long reads,
      long writes,
      long appends,
      long turnedAway,
      long bytesIn,
      long bytesOut,
      long bytesWritten) {
    this(reads, writes, appends, turnedAway, bytesIn, bytesOut, bytesWritten, 0, 0);
  }

  public DemandCount withEvaluatedNanos(long nanos) {
    return new DemandCount(
        reads, writes, appends, turnedAway, bytesIn, bytesOut, bytesWritten, extraEntries, nanos);
  }

  /** What was asked since an earlier count. */
  public DemandCount since(DemandCount earlier) {
    return new DemandCount(
        reads - earlier.reads,
        writes - earlier.writes,
        appends - earlier.appends,
        turnedAway - earlier.turnedAway,
        bytesIn - earlier.bytesIn,
        bytesOut - earlier.bytesOut,
        bytesWritten - earlier.bytesWritten,
        extraEntries - earlier.extraEntries,
        evaluatedNanos - earlier.evaluatedNanos);
  }

  /** Of a backup's count, the part that its reads caused: all but the appends. */
  public DemandCount withoutAppends() {
    return new DemandCount(reads, 0, 0, 0, bytesIn - bytesWritten, bytesOut, 0, 0, evaluatedNanos);
  }

  /** Whether nothing was asked. */
  public boolean isNothing() {
    return equals(ZERO);
  }
}
