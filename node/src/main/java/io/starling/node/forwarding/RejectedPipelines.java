package io.starling.node.forwarding;

import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.Iterator;
import java.util.LinkedHashMap;

/**
 * Whose forwarded requests were refused here lately: what the same node sends of the same
 * connection for the same segment is refused too, until it resumes. It was sent before the refusal
 * was known there. What is older than the patience of a request needs no entry: nobody waits for
 * what was sent then.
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
