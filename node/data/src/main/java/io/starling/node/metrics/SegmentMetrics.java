package io.starling.node.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Latency and errors of the requests of this node's clients, by segment. Only a segment's event
 * loop writes its counters; any thread may read them.
 */
public final class SegmentMetrics {
  private static final int SEGMENTS_MAX = 16_384;

  private final AtomicReferenceArray<@Nullable Counters> segments =
      new AtomicReferenceArray<>(SEGMENTS_MAX);

  /**
   * One segment's totals since the node started.
   *
   * @param errors all error replies
   * @param refusals the errors that report a lack of capacity, replicas or a primary
   */
  public record Counters(
      int segment, LatencyBuckets latency, LoopCounter errors, LoopCounter refusals) {
    /** Answered requests, as estimated by the latency histogram. */
    public long requests() {
      return IntStream.rangeClosed(0, LatencyBuckets.BOUNDED).mapToLong(latency::count).sum();
    }
  }

  /** The counters of a segment, created on first use. For its event loop only. */
  public Counters of(int segment) {
    Counters counters = segments.get(segment);
    if (counters == null) {
      counters = new Counters(segment, new LatencyBuckets(), new LoopCounter(), new LoopCounter());
      segments.set(segment, counters);
    }
    return counters;
  }

  /** The counters of all segments that had requests. */
  public List<Counters> all() {
    List<Counters> all = new ArrayList<>();
    for (int segment = 0; segment < SEGMENTS_MAX; segment++) {
      Counters counters = segments.get(segment);
      if (counters != null) {
        all.add(counters);
      }
    }
    return all;
  }
}
