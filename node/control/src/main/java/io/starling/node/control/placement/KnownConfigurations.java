package io.starling.node.control.placement;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The highest configuration of each segment that any part of this node has learned. Written by the
 * loops, read by any thread.
 */
public final class KnownConfigurations {
  /** For a new primary to hear that it is one, and to open, even where a loop comes late. */
  private static final long SETTLING_NANOS = 5_000_000_000L;

  private final AtomicReferenceArray<@Nullable Known> bySegment;
  private final AtomicInteger segmentCount;
  private final LongSupplier nanoTime;
  private final AtomicLong version = new AtomicLong();
  private volatile ConfigurationIndex index = ConfigurationIndex.of(0, List.of());

  /**
   * @param nanoTime monotonic, in nanoseconds
   */
  public KnownConfigurations(int segmentCount, LongSupplier nanoTime) {
    this.bySegment = new AtomicReferenceArray<>(SegmentLayout.capacityFor(segmentCount));
    this.segmentCount = new AtomicInteger(segmentCount);
    this.nanoTime = nanoTime;
  }

  /**
   * What is known of one segment.
   *
   * @param ledSinceNanos when it was heard first that its primary is that
   */
  private record Known(Configuration configuration, long ledSinceNanos) {}

  /** Notes a configuration unless a higher one is known. */
  public void learned(Configuration configuration) {
    long now = nanoTime.getAsLong();
    bySegment.updateAndGet(configuration.segment(), known -> merged(known, configuration, now));
    segmentCount.accumulateAndGet(configuration.segment() + 1, Math::max);
    version.incrementAndGet();
  }

  private static Known merged(@Nullable Known known, Configuration news, long now) {
    if (known == null) {
      return new Known(news, now);
    }
    Configuration old = known.configuration;
    if (news.epoch() <= old.epoch()) {
      return known;
    }
    return new Known(news, news.primary().equals(old.primary()) ? known.ledSinceNanos : now);
  }

  /** The primary of this epoch has said that it serves. */
  public void opened(int segment, long epoch) {
    long settled = nanoTime.getAsLong() - SETTLING_NANOS;
    bySegment.updateAndGet(
        segment,
        known ->
            known != null && known.configuration.epoch() == epoch
                ? new Known(known.configuration, settled)
                : known);
  }

  /** The configuration of a segment; null if none was heard of. */
  public @Nullable Configuration of(int segment) {
    Known known = bySegment.get(segment);
    return known == null ? null : known.configuration;
  }

  /**
   * Whether the primary of a segment has said that it serves, or has been that for long enough to
   * know it itself. Before, it may send clients back to where they came from.
   */
  public boolean isSettled(int segment) {
    Known known = bySegment.get(segment);
    return known != null && nanoTime.getAsLong() - known.ledSinceNanos >= SETTLING_NANOS;
  }

  /** The lowest feature level of any known segment; 1 if none is known. */
  public int featureLevel() {
    return index().featureLevel();
  }

  /** The known segments that wait for their founding copies. */
  public List<Configuration> founding() {
    return all().stream().filter(Configuration::isFounding).toList();
  }

  /** Number of segments of the cluster. Splits raise it. */
  public int segmentCount() {
    return segmentCount.get();
  }

  /** The configuration of every segment that is known, in order. */
  public List<Configuration> all() {
    return index().all();
  }

  /** The same by segment. */
  public SortedMap<Integer, Configuration> bySegment() {
    return index().bySegment();
  }

  /** The members of every segment that is known. */
  public SortedMap<Integer, List<NodeId>> members() {
    return index().members();
  }

  /** Segments of which a node is the primary. */
  public int primariesOf(NodeId node) {
    return index().primaries().getOrDefault(node, 0);
  }

  /** Segments of which a node is a member. */
  public int copiesOf(NodeId node) {
    return index().copies().getOrDefault(node, 0);
  }

  /** The version is read first, so an index that misses a concurrent change is not reused. */
  ConfigurationIndex index() {
    long current = version.get();
    ConfigurationIndex cached = index;
    if (cached.version() != current) {
      List<Configuration> all = new ArrayList<>();
      for (int segment = 0; segment < segmentCount(); segment++) {
        Configuration known = of(segment);
        if (known != null) {
          all.add(known);
        }
      }
      cached = ConfigurationIndex.of(current, all);
      index = cached;
    }
    return cached;
  }
}
