package io.starling.node.forwarding;

import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.Iterator;
import java.util.LinkedHashMap;

/**
 * Preserves pipeline order after a forwarded request is rejected. Later requests from the same
 * node, connection and segment were sent before the sender knew, so they are also rejected until it
 * resumes. Entries expire after the request timeout, when no such request is still awaited.
 */
final class RejectedPipelines {
  private record Line(NodeId from, long connection, int segment) {
    static Line of(NodeId from, SegmentRequest request) {
      return new Line(from, request.connection(), request.segment());
    }
  }

  private final long keptNanos;
  private final LinkedHashMap<Line, Long> refusedAtNanos = new LinkedHashMap<>();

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
      refusedAtNanos.remove(line);
    }
    return refusedAtNanos.containsKey(line);
  }

  boolean isEmpty() {
    return refusedAtNanos.isEmpty();
  }

  /** A request was refused. */
  void add(NodeId from, SegmentRequest request, long nowNanos) {
    if (request.connection() != SegmentRequest.UNORDERED) {
      Line line = Line.of(from, request);
      refusedAtNanos.remove(line);
      refusedAtNanos.put(line, nowNanos);
    }
  }

  /** Forgets what is old. */
  void expire(long nowNanos) {
    Iterator<Long> oldest = refusedAtNanos.values().iterator();
    while (oldest.hasNext() && nowNanos - oldest.next() >= keptNanos) {
      oldest.remove();
    }
  }
}
