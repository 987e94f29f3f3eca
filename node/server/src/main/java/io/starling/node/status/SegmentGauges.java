package io.starling.node.status;

import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.metrics.SegmentMetrics.Counters;
import io.starling.node.metrics.SegmentRanking;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Load, risk, latency and errors by segment. Each metric covers a limited number of segments. */
public final class SegmentGauges {
  private static final String LABEL = "segment";

  private final NodeMetrics metrics;
  private final Supplier<NodeLoad> load;
  private final int limit;
  private final SegmentRanking ranking;

  private SegmentGauges(NodeMetrics metrics, Supplier<NodeLoad> load, int limit) {
    this.metrics = metrics;
    this.load = load;
    this.limit = limit;
    this.ranking = new SegmentRanking(metrics.segments(), limit);
  }

  /** Registers the metrics, each for at most {@code limit} segments. */
  public static void register(NodeMetrics metrics, Supplier<NodeLoad> load, int limit) {
    SegmentGauges gauges = new SegmentGauges(metrics, load, limit);
    gauges.registerLoad();
    gauges.registerRequests();
  }

  private void registerLoad() {
    busiest(
        "segment.cpu.cores", "CPU demand of a local segment.", each -> each.recent().here().cpu());
    busiest(
        "segment.commands.per.second",
        "Commands for a local segment, including refused ones.",
        each -> each.recent().demand().commands());
    busiest(
        "segment.network.bytes.per.second",
        "Network demand of a local segment.",
        each -> each.recent().demand().networkBytes());
    busiest(
        "segment.disk.io.bytes.per.second",
        "Disk I/O caused by writes to a local segment.",
        each -> each.recent().here().diskIo());
    busiest("segment.used.bytes", "Size of the local copy of a segment.", SegmentLoad::bytes);
    metrics.gauges(
        "segment.risk",
        "Risk score of a segment that this node leads, from 0 to 1.",
        LABEL,
        () -> bySegment(riskiest(), SegmentLoad::risk));
  }

  private void registerRequests() {
    metrics.histograms(
        "segment.latency",
        "Latency of the requests of this node's clients for a segment. Sampled under load.",
        LABEL,
        () -> selected(Counters::latency));
    metrics.totals(
        "segment.errors",
        "Requests of this node's clients for a segment that were answered with an error.",
        LABEL,
        () -> selected(each -> each.errors().count()));
    metrics.total(
        "requests.refused",
        "Requests of this node's clients refused for lack of capacity, replicas or a primary.",
        () -> metrics.segments().all().stream().mapToLong(each -> each.refusals().count()).sum());
  }

  private void busiest(String name, String help, Function<SegmentLoad, Number> value) {
    metrics.gauges(name, help, LABEL, () -> bySegment(load.get().heaviest(limit), value));
  }

  private List<SegmentLoad> riskiest() {
    return load.get().segments().stream()
        .filter(SegmentLoad::primary)
        .sorted(Comparator.comparingDouble(SegmentLoad::risk).reversed())
        .limit(limit)
        .toList();
  }

  private static SortedMap<Integer, Number> bySegment(
      List<SegmentLoad> segments, Function<SegmentLoad, Number> value) {
    SortedMap<Integer, Number> values = new TreeMap<>();
    segments.forEach(each -> values.put(each.segment(), value.apply(each)));
    return values;
  }

  private <T> SortedMap<Integer, T> selected(Function<Counters, T> value) {
    SortedMap<Integer, T> values = new TreeMap<>();
    ranking
        .select(System.nanoTime())
        .forEach(each -> values.put(each.segment(), value.apply(each)));
    return values;
  }
}
