package io.starling.node.actions;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.NodeQuantity;
import io.starling.forecast.history.Quantity;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.admin.HistoryReport.Series;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What people are shown of a history: means, each with its unit.
 *
 * @param <Q> what the history is of
 */
final class HistoryColumns<Q extends Quantity> {
  private static final double MILLIS = 1e3;

  private final Map<String, Mean<Q>> means = new LinkedHashMap<>();

  /** The mean of a cell; NaN if there is none. */
  private interface Mean<Q extends Quantity> {
    double of(LoadHistory<Q> history, Resolution resolution, long cell);
  }

  private HistoryColumns() {}

  static HistoryColumns<SegmentQuantity> ofSegment() {
    return new HistoryColumns<SegmentQuantity>()
        .with("reads/s", SegmentQuantity.READS)
        .with("writes/s", SegmentQuantity.WRITES)
        .with("turned away/s", SegmentQuantity.TURNED_AWAY)
        .with("in B/s", SegmentQuantity.BYTES_IN)
        .with("out B/s", SegmentQuantity.BYTES_OUT)
        .with("processor cores", SegmentQuantity.PROCESSOR_SECONDS)
        .over("commit ms", SegmentQuantity.COMMIT_SECONDS, SegmentQuantity.WRITES)
        .with("size B", SegmentQuantity.SIZE_SECONDS);
  }

  static HistoryColumns<NodeQuantity> ofNode() {
    return new HistoryColumns<NodeQuantity>()
        .with("commands/s", NodeQuantity.COMMANDS)
        .with("processor cores", NodeQuantity.PROCESSOR_SECONDS)
        .with("stolen cores", NodeQuantity.STOLEN_SECONDS)
        .with("memory B", NodeQuantity.MEMORY_SECONDS)
        .times("collecting ms/s", NodeQuantity.COLLECTING_SECONDS)
        .over("disk sync ms", NodeQuantity.DISK_SECONDS, NodeQuantity.DISK_SYNCS)
        .with("disk errors/s", NodeQuantity.DISK_ERRORS)
        .with("network B/s", NodeQuantity.NETWORK_BYTES)
        .with("waiting requests", NodeQuantity.QUEUE_SECONDS)
        .times("loop lag ms", NodeQuantity.LAG_SECONDS)
        .times("p99 ms", NodeQuantity.LATENCY_SECONDS);
  }

  private HistoryColumns<Q> with(String name, Q quantity) {
    means.put(name, (history, step, cell) -> history.perSecond(step, quantity, cell));
    return this;
  }

  /** Seconds a second as milliseconds. */
  private HistoryColumns<Q> times(String name, Q quantity) {
    means.put(name, (history, step, cell) -> MILLIS * history.perSecond(step, quantity, cell));
    return this;
  }

  /** Seconds for each of some things as milliseconds. */
  private HistoryColumns<Q> over(String name, Q seconds, Q things) {
    means.put(
        name,
        (history, step, cell) ->
            MILLIS * history.amount(step, seconds, cell) / history.amount(step, things, cell));
    return this;
  }

  /** The series from one cell to another, both included. */
  List<Series> series(LoadHistory<Q> history, Resolution resolution, long first, long last) {
    List<Series> all = new ArrayList<>();
    means.forEach((name, mean) -> {
      List<@Nullable Double> values = new ArrayList<>();
      for (long cell = first; cell <= last; cell++) {
        double value = mean.of(history, resolution, cell);
        values.add(Double.isFinite(value) ? value : null);
      }
      all.add(new Series(name, values));
    });
    return all;
  }
}
