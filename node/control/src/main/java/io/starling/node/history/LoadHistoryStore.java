package io.starling.node.history;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.HistoryShares;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.NodeQuantity;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.load.DemandCount;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.ReadSplit;
import io.starling.node.load.SegmentObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The load histories of this node's segments. A history starts at a segment's first request. */
public final class LoadHistoryStore implements SegmentObserver {
  /**
   * Segments with a history, at most; beyond that no further one gets any. They take 90 KiB each in
   * the end, which is 180 MiB for all.
   */
  public static final int SEGMENTS_MAX = 2048;

  /** What is told of the last hours is only the news. */
  private static final long PAST_MILLIS = 2 * 3_600_000;

  private final TreeMap<Integer, LoadHistory<SegmentQuantity>> segments = new TreeMap<>();

  /** From when on segments have changed because somebody told of them. */
  private final TreeMap<Integer, Long> reportedFromMillis = new TreeMap<>();

  /** Of which more of the past has become known, and nobody has asked yet. */
  private final TreeSet<Integer> pastLearned = new TreeSet<>();

  private final LoadHistory<NodeQuantity> node = LoadHistory.ofNode();
  private final Sample<SegmentQuantity> ofSegment = new Sample<>();
  private final Sample<NodeQuantity> ofNode = new Sample<>();
  private final ReadReports reads = new ReadReports();
  private @Nullable NodeReading last;

  /** Takes note of what a segment was asked. Its primary records that for all copies. */
  @Override
  public void observed(ObservedSegment between) {
    reads.observed(between);
    if (!between.now().primary()) {
      return;
    }
    int segment = between.now().segment();
    DemandCount asked = between.asked();
    ReadCount elsewhere = reads.takeUnrecorded(segment);
    LoadHistory<SegmentQuantity> history = segments.get(segment);
    if (history == null) {
      history = asked.isNothing() && elsewhere.reads() == 0 ? null : begin(segment);
    }
    if (history != null) {
      history.add(sample(between, asked, elsewhere), between.untilMillis());
    }
  }

  private Sample<SegmentQuantity> sample(
      ObservedSegment between, DemandCount asked, ReadCount elsewhere) {
    long waitedNanos = between.now().commitNanos() - between.before().commitNanos();
    return ofSegment
        .of(between.seconds())
        .with(SegmentQuantity.READS, (double) (asked.reads() + elsewhere.reads()))
        .with(SegmentQuantity.WRITES, (double) asked.writes())
        .with(SegmentQuantity.TURNED_AWAY, (double) asked.turnedAway())
        .with(SegmentQuantity.BYTES_IN, (double) (asked.bytesIn() + elsewhere.bytesIn()))
        .with(SegmentQuantity.BYTES_OUT, (double) (asked.bytesOut() + elsewhere.bytesOut()))
        .with(
            SegmentQuantity.PROCESSOR_SECONDS,
            between.processorSeconds() + elsewhere.processorNanos() / 1e9)
        .with(SegmentQuantity.COMMIT_SECONDS, Math.max(0, waitedNanos) / 1e9)
        .with(SegmentQuantity.SIZE_SECONDS, between.seconds() * between.now().bytes());
  }

  private @Nullable LoadHistory<SegmentQuantity> begin(int segment) {
    if (segments.size() >= SEGMENTS_MAX) {
      return null;
    }
    LoadHistory<SegmentQuantity> begun = LoadHistory.ofSegment();
    segments.put(segment, begun);
    return begun;
  }

  /** Takes note of how the node was between the reading before and this one. */
  public void observed(NodeReading now) {
    NodeReading before = last;
    last = now;
    double seconds = before == null ? 0 : (now.atNanos() - before.atNanos()) / 1e9;
    if (before != null && seconds > 0) {
      node.add(sample(before, now, seconds), now.atMillis());
    }
  }

  private Sample<NodeQuantity> sample(NodeReading before, NodeReading now, double seconds) {
    return ofNode
        .of(seconds)
        .with(NodeQuantity.COMMANDS, grown(before.commands(), now.commands()))
        .with(
            NodeQuantity.PROCESSOR_SECONDS,
            grown(before.processorNanos(), now.processorNanos()) / 1e9)
        .with(NodeQuantity.STOLEN_SECONDS, grown(before.stolenNanos(), now.stolenNanos()) / 1e9)
        .with(NodeQuantity.MEMORY_SECONDS, seconds * now.memoryBytes())
        .with(
            NodeQuantity.COLLECTING_SECONDS,
            grown(before.collectingMillis(), now.collectingMillis()) / 1e3)
        .with(NodeQuantity.DISK_SYNCS, grown(before.diskSyncs(), now.diskSyncs()))
        .with(NodeQuantity.DISK_SECONDS, grown(before.diskNanos(), now.diskNanos()) / 1e9)
        .with(NodeQuantity.DISK_ERRORS, grown(before.diskErrors(), now.diskErrors()))
        .with(NodeQuantity.NETWORK_BYTES, grown(before.networkBytes(), now.networkBytes()))
        .with(NodeQuantity.QUEUE_SECONDS, seconds * now.waiting())
        .with(NodeQuantity.LAG_SECONDS, seconds * Math.max(0, now.lagMillis()) / 1e3)
        .with(NodeQuantity.LATENCY_SECONDS, seconds * now.p99Millis() / 1e3);
  }

  /** What a count has grown by; a system that tells less than before tells nothing. */
  private static double grown(long before, long now) {
    return Math.max(0, now - before);
  }

  /** The history of this node. */
  public LoadHistory<NodeQuantity> ofNode() {
    return node;
  }

  /** The history of a segment; null if there is none. */
  public @Nullable LoadHistory<SegmentQuantity> ofSegment(int segment) {
    return segments.get(segment);
  }

  /** How much of the reads in a segment's history this node answers. */
  public ReadSplit readSplit(int segment) {
    return reads.split(segment);
  }

  ReadReports reads() {
    return reads;
  }

  /** The segments that have a history, in order. */
  public SortedSet<Integer> segments() {
    return Collections.unmodifiableSortedSet(segments.navigableKeySet());
  }

  /** All that there is. */
  public List<HistoryPart> all() {
    return news(0);
  }

  /** What has been observed since a moment, and told since this was last asked. */
  public List<HistoryPart> news(long sinceMillis) {
    List<HistoryPart> parts = new ArrayList<>();
    parts.add(new HistoryPart(HistoryPart.NODE, HistoryCodec.encode(node, sinceMillis)));
    segments.forEach((segment, history) -> {
      long from = Math.min(sinceMillis, reportedFromMillis.getOrDefault(segment, sinceMillis));
      parts.add(new HistoryPart(segment, HistoryCodec.encode(history, from)));
    });
    reportedFromMillis.clear();
    return parts;
  }

  /**
   * Takes what an earlier process kept, or another node tells.
   *
   * @throws IllegalArgumentException if it is no history
   */
  public void merge(HistoryPart part, long nowMillis) {
    if (part.segment() == HistoryPart.NODE) {
      long _ = HistoryCodec.merge(node, part.history(), nowMillis);
      return;
    }
    LoadHistory<SegmentQuantity> known = segments.get(part.segment());
    LoadHistory<SegmentQuantity> history = known == null ? begin(part.segment()) : known;
    if (history != null) {
      long from = HistoryCodec.merge(history, part.history(), nowMillis);
      reportedFromMillis.merge(part.segment(), from, Math::min);
      if (nowMillis - from > PAST_MILLIS && from < nowMillis) {
        pastLearned.add(part.segment());
      }
    }
  }

  /** Keys with this share of a segment's load now belong to another. Both are forecast anew. */
  public void transfer(int source, int target, double share, long nowMillis) {
    if (!segments.containsKey(source)) {
      return;
    }
    HistoryShares left = new HistoryShares();
    HistoryShares joined = new HistoryShares();
    left.add(since(source, 0), 1 - share, nowMillis);
    joined.add(since(source, 0), share, nowMillis);
    if (segments.containsKey(target)) {
      joined.add(since(target, 0), nowMillis);
    }
    segments.remove(source);
    segments.remove(target);
    merge(new HistoryPart(source, left.share(1)), nowMillis);
    merge(new HistoryPart(target, joined.share(1)), nowMillis);
  }

  /** Segments of which more of the past has become known since this was last asked. */
  public SortedSet<Integer> takePastLearned() {
    TreeSet<Integer> taken = new TreeSet<>(pastLearned);
    pastLearned.clear();
    return taken;
  }

  /** Whether it has a history of a segment, or room for one. */
  boolean takes(int segment) {
    return segments.containsKey(segment) || segments.size() < SEGMENTS_MAX;
  }

  /** How many hours of a segment are known of the time before a moment. */
  int hoursBefore(int segment, long millis) {
    LoadHistory<SegmentQuantity> history = segments.get(segment);
    return history == null ? 0 : history.hoursBefore(millis);
  }

  /** What is known of a segment from a moment on, as nodes tell each other; empty if nothing. */
  byte[] since(int segment, long millis) {
    LoadHistory<SegmentQuantity> history = segments.get(segment);
    return history == null ? new byte[0] : HistoryCodec.encode(history, millis);
  }

  /** Up to which minute a segment is known; 0 if it is not. */
  long knownUntilMillis(int segment) {
    LoadHistory<SegmentQuantity> history = segments.get(segment);
    return history == null || history.isEmpty()
        ? 0
        : Resolution.MINUTE.startMillis(history.lastCell(Resolution.MINUTE));
  }

  /** Forgets the history of some segments. */
  void forgetIf(IntPredicate which) {
    segments.keySet().removeIf(which::test);
  }
}
