package io.starling.node.forwarding;

import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Preserves pipeline order after a forwarded request is rejected. Later requests from the same
 * node, connection and segment were sent before the sender knew, so they are also rejected until it
 * resumes. Entries expire after the request timeout, when no such request is still awaited.
 */
final class RejectedPipelines {
  private record Source(NodeId from, long connection) {}

  private record Line(Source source, int segment, int layoutVersion) {
    static Line of(NodeId from, SegmentRequest request) {
      return new Line(
          new Source(from, request.connection()),
          request.segment(),
          request.context().layoutVersion());
    }
  }

  private final long keptNanos;
  private final LinkedHashMap<Line, Long> refusedAtNanos = new LinkedHashMap<>();
  private final Map<Source, Integer> linesBySource = new LinkedHashMap<>();

  /**
   * @param keptNanos how long after a refusal an earlier request may arrive
   */
  RejectedPipelines(long keptNanos) {
    this.keptNanos = keptNanos;
  }

  /** Whether this request must be refused because one before it was. */
  boolean include(NodeId from, Forward message) {
    if (refusedAtNanos.isEmpty()) {
      return false;
    }
    Line line = Line.of(from, message.request());
    if (message.resumes()) {
      remove(line);
    }
    return refusedAtNanos.containsKey(line);
  }

  boolean includeNothingOf(NodeId from, long connection) {
    return refusedAtNanos.isEmpty() || !linesBySource.containsKey(new Source(from, connection));
  }

  /** A request was refused. */
  void add(NodeId from, SegmentRequest request, long nowNanos) {
    if (request.connection() != SegmentRequest.UNORDERED) {
      Line line = Line.of(from, request);
      remove(line);
      refusedAtNanos.put(line, nowNanos);
      linesBySource.merge(line.source(), 1, Integer::sum);
    }
  }

  /** Forgets what is old. */
  void expire(long nowNanos) {
    while (!refusedAtNanos.isEmpty()
        && nowNanos - refusedAtNanos.firstEntry().getValue() >= keptNanos) {
      remove(refusedAtNanos.firstEntry().getKey());
    }
  }

  private void remove(Line line) {
    if (refusedAtNanos.remove(line) != null) {
      linesBySource.computeIfPresent(line.source(), (same, count) -> count == 1 ? null : count - 1);
    }
  }
}
