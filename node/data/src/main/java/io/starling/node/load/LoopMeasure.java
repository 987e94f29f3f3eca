package io.starling.node.load;

import io.starling.node.chains.ChainSummary;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * What a loop knows of itself.
 *
 * @param atNanos monotonic time at which it was taken
 * @param atMillis wall-clock time of the same moment
 * @param processorNanos processor time of the loop's thread since it began; 0 if nobody can tell
 * @param lateNanos by how much a turn of the loop came too late, at most, since the measure before
 * @param waiting requests that have no reply yet
 * @param segments of which it has a copy, or of which something was asked here
 * @param hotKeys that are used most, the hottest first
 * @param chains the commands and segments that its clients use in sequence
 * @param roundTripNanos to the nodes that answer its heartbeats
 * @param coordinatedNanos CPU time so far for evaluating transactions across segments, divided
 *     among their segments, wherever those are
 * @param pacedNanos time so far in which requests waited for its work budget
 * @param backlogged whether it has lately had work nearly all the time
 * @param queued whether requests have lately queued for it nearly all the time
 * @param change why it was taken early, other than for a backlog
 */
public record LoopMeasure(
    long atNanos,
    long atMillis,
    long processorNanos,
    long lateNanos,
    int waiting,
    List<SegmentMeasure> segments,
    List<HotKey> hotKeys,
    ChainSummary chains,
    SortedMap<NodeId, Long> roundTripNanos,
    SortedMap<Integer, Long> coordinatedNanos,
    long pacedNanos,
    boolean backlogged,
    boolean queued,
    Change change) {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A sudden change of the load, which the average since the last measure hides. */
  public enum Change {
    NONE,
    /** A calm loop has become full. It may be about to report a backlog. */
    RISE,
    /** A steady load has ended, so that earlier measures no longer count. */
    DROP
  }

  /** Whether a turn was later than the limit, or the next measure is overdue by as much. */
  public boolean showsStall(Duration limit, long nowNanos) {
    return Math.max(lateNanos, nowNanos - atNanos - INTERVAL.toNanos()) > limit.toNanos();
  }

  /** Whether the balancer should have this measure at once, given the one that it has. */
  public boolean isUrgentAfter(LoopMeasure known) {
    return (backlogged && !known.backlogged)
        || (queued && !known.queued && !known.backlogged)
        || (change != Change.NONE && atNanos != known.atNanos);
  }

  /** Of a loop that has coordinated no transaction and paced no request. */
  public LoopMeasure(
      long atNanos,
      long atMillis,
      long processorNanos,
      long lateNanos,
      int waiting,
      List<SegmentMeasure> segments,
      List<HotKey> hotKeys,
      ChainSummary chains,
      SortedMap<NodeId, Long> roundTripNanos) {
    this(
        atNanos,
        atMillis,
        processorNanos,
        lateNanos,
        waiting,
        segments,
        hotKeys,
        chains,
        roundTripNanos,
        Collections.emptySortedMap(),
        0,
        /* backlogged= */ false,
        /* queued= */ false,
        Change.NONE);
  }
}
