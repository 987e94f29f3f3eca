package io.starling.node.cluster;

import io.netty.buffer.Unpooled;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.recovery.SegmentList;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.RecoveryCodec;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of the cluster that have lost all their copies. Only a segment's primary can tell,
 * so it repeats that to all nodes while it lasts.
 *
 * <p>Thread rule: {@link #publish} in one thread, the rest in any.
 */
public final class LostSegments {
  private static final Logger LOG = LoggerFactory.getLogger(LostSegments.class);
  private static final long EXPIRY_NANOS = Duration.ofSeconds(3).toNanos();

  private record Report(List<Integer> segments, long atNanos) {}

  private final PeerTransport transport;
  private final Map<NodeId, Report> reports = new ConcurrentHashMap<>();
  private List<Integer> published = List.of();
  private volatile SortedSet<Integer> all = Collections.emptySortedSet();

  /** Takes the reports of peers from now on. */
  public LostSegments(PeerTransport transport) {
    this.transport = transport;
    transport.onMessage(
        PeerKind.LOST_SEGMENTS,
        (kind, from, payload) ->
            reports.put(
                from,
                new Report(RecoveryCodec.decodeSegments(payload.nioBuffer()), System.nanoTime())));
  }

  /**
   * Reports the lost segments that this node leads and refreshes {@link #all}; a few times a
   * second.
   */
  public void publish(List<Integer> own, List<NodeId> peers) {
    if (!own.isEmpty() || !published.isEmpty()) {
      byte[] message = RecoveryCodec.encodeSegments(own);
      peers.forEach(
          peer -> transport.send(peer, PeerKind.LOST_SEGMENTS, Unpooled.wrappedBuffer(message)));
    }
    published = own;
    long now = System.nanoTime();
    reports.values().removeIf(report -> now - report.atNanos() > EXPIRY_NANOS);
    TreeSet<Integer> lost = new TreeSet<>(own);
    reports.values().forEach(report -> lost.addAll(report.segments()));
    if (!all.containsAll(lost)) {
      LOG.error("Data loss: {}", SegmentList.lost(lost));
    }
    all = Collections.unmodifiableSortedSet(lost);
  }

  /** The lost segments, as of the last {@link #publish}. */
  public SortedSet<Integer> all() {
    return all;
  }
}
