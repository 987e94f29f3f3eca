package io.starling.node.client.keys;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which segments a SCAN on the cluster port includes.
 *
 * <p>A cluster client scans the primaries that it knows, one after the other, and SCAN has no
 * redirection. If each node scanned only what it leads, the client would miss a segment that moved
 * to a node it has already scanned or has never heard of. So a node also scans, through the new
 * primary, a segment that it used to lead if
 *
 * <ul>
 *   <li>the role left within the scan window, unless the segment has been found empty since; or
 *   <li>the role left while the connection was idle, and is now with a node that became a primary
 *       in that time.
 * </ul>
 *
 * <p>Every node also scans a segment that has gained keys from another within the window. The cost
 * is duplicate keys, which SCAN permits. One event loop calls {@link #sample}; any thread may ask.
 */
public final class ScanCoverage {
  /** Segments beyond this many in one sample are assumed to hold keys. */
  private static final int COUNTS_PER_SAMPLE_MAX = 1024;

  /** For every node to learn a layout. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  private static final List<byte[]> COUNT = List.of(WholeKeyspace.ascii("segment.count"));

  private final ClusterView view;
  private final SegmentRouter router;
  private final long windowNanos;
  private final LongSupplier nanoTime;
  private final AtomicReferenceArray<Role> roles;
  private final AtomicReferenceArray<@Nullable Gain> gains;
  private volatile Map<NodeId, Long> primarySinceNanos = Collections.emptyMap();
  private volatile long sampledNanos;

  /** This node's primary role for a segment, as of the last sample. */
  private sealed interface Role {}

  /** When this node saw that a version of the layout had given keys to a segment. */
  private record Gain(int version, long seenNanos) {}

  private record NeverHeld() implements Role {}

  private record Held() implements Role {}

  private record Lost(long atNanos, boolean foundEmpty) implements Role {}

  /** With a window of zero, a node scans only the segments that it leads. */
  public ScanCoverage(
      ClusterView view, SegmentRouter router, Duration window, LongSupplier nanoTime) {
    this.view = view;
    this.router = router;
    this.windowNanos = window.toNanos();
    this.nanoTime = nanoTime;
    this.roles =
        new AtomicReferenceArray<>(SegmentLayout.capacityFor(view.layout().segmentCount()));
    this.gains = new AtomicReferenceArray<>(roles.length());
    for (int segment = 0; segment < roles.length(); segment++) {
      roles.set(segment, new NeverHeld());
    }
    sample();
  }

  /**
   * Notes the current primaries; call about once a second. A role that comes and goes between two
   * samples is covered by the node that had it before.
   */
  public void sample() {
    if (windowNanos == 0) {
      return;
    }
    long now = nanoTime.getAsLong();
    Map<NodeId, Long> primaries = new TreeMap<>();
    int counts = 0;
    for (int segment = 0; segment < view.layout().segmentCount(); segment++) {
      Gain _ = latestGain(segment);
      SegmentPlacement placement = view.placement(segment);
      primaries.putIfAbsent(
          placement.primary(), primarySinceNanos.getOrDefault(placement.primary(), now));
      // A joining node names itself, in epoch 1, for segments that it has not heard of.
      boolean known = placement.epoch() > 1 || view.isSettled(segment);
      if (known && leads(segment)) {
        roles.set(segment, new Held());
      } else if (roles.get(segment) instanceof Held) {
        Lost lost = new Lost(now, /* foundEmpty= */ false);
        roles.set(segment, lost);
        if (counts++ < COUNTS_PER_SAMPLE_MAX) {
          checkEmpty(segment, lost);
        }
      }
    }
    primarySinceNanos = primaries;
    sampledNanos = now;
  }

  /**
   * A scan owes only the keys that exist from its start to its end, so it owes nothing of a segment
   * that was empty in between. This keeps a new cluster, where most roles move, free of duplicates.
   */
  private void checkEmpty(int segment, Lost lost) {
    router.submit(
        new SegmentRequest(segment, COUNT, Levels.DEFAULT)
            .in(ClientContext.DEFAULT.routedBy(view.layout().version())),
        reply -> {
          if (reply instanceof Reply.Number keys && keys.value() == 0) {
            roles.compareAndSet(segment, lost, new Lost(lost.atNanos(), /* foundEmpty= */ true));
          }
        });
  }

  /** Notes a command on keys, without reading the clock. */
  void onKeyCommand(ScanState connection) {
    connection.activeAt(sampledNanos);
  }

  /** The segments for one SCAN call; {@code first} if its cursor is zero. */
  IntPredicate segmentsFor(ScanState connection, boolean first) {
    ScanState.Iteration scan = connection.step(first, nanoTime.getAsLong(), windowNanos);
    return segment ->
        leads(segment)
            || (windowNanos > 0 && hasGainedSince(segment, scan.startNanos() - windowNanos))
            || switch (roles.get(segment)) {
              case NeverHeld never -> false;
              case Held untilJustNow -> true;
              case Lost lost -> isRecent(lost, scan) || isAtUnknownNode(segment, lost, scan);
            };
  }

  boolean hasJustGained(int segment) {
    return hasGainedSince(segment, nanoTime.getAsLong() - SETTLING.toNanos());
  }

  private boolean hasGainedSince(int segment, long nanos) {
    Gain gain = latestGain(segment);
    return gain != null && gain.seenNanos() - nanos > 0;
  }

  private @Nullable Gain latestGain(int segment) {
    Layout layout = view.layout().state();
    int version = segment < layout.getGainedAtCount() ? layout.getGainedAt(segment) : 0;
    return version == 0
        ? null
        : gains.updateAndGet(
            segment,
            seen ->
                seen != null && seen.version() >= version
                    ? seen
                    : new Gain(version, nanoTime.getAsLong()));
  }

  private boolean isRecent(Lost lost, ScanState.Iteration scan) {
    return !lost.foundEmpty() && scan.startNanos() - lost.atNanos() < windowNanos;
  }

  private boolean isAtUnknownNode(int segment, Lost lost, ScanState.Iteration scan) {
    Long since = primarySinceNanos.get(view.placement(segment).primary());
    return lost.atNanos() - scan.idleSinceNanos() > 0
        && (since == null || since - scan.idleSinceNanos() > 0);
  }

  private boolean leads(int segment) {
    return view.placement(segment).primary().equals(view.self());
  }
}
