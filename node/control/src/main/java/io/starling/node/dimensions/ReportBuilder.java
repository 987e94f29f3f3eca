package io.starling.node.dimensions;

import io.starling.node.keypattern.DimensionValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Selects the values to report and describes them. */
record ReportBuilder(
    TrackedValues values,
    EventSchedule schedule,
    SegmentEvents segments,
    long endMillis,
    boolean complete) {
  private static final int SEGMENTS_MAX = 16;

  private record Row(DimensionValue value, Rate rate, ValueAnalysis analysis) {
    /** Includes the usual rate, so that a busy value is still listed when its load drops. */
    double rank() {
      return Math.max(rate.total(), analysis.usual().total());
    }
  }

  /** Lists the busiest values, and those with an event that is not over. */
  DimensionsReport.Dimension build(String name, int limit, Duration ahead) {
    double total = row(new DimensionValue(name, ""), values.total(name)).rate().total();
    List<Row> rows = new ArrayList<>();
    values.of(name).forEach((value, history) -> rows.add(row(value, history)));
    rows.sort(Comparator.comparingDouble(Row::rank).reversed());
    List<DimensionsReport.Value> listed = new ArrayList<>();
    for (Row row : rows) {
      boolean hasEvent =
          row.analysis().events().stream().anyMatch(event -> event.toMillis() > endMillis);
      if (hasEvent || (listed.size() < limit && row.rank() > 0)) {
        listed.add(describe(row, total, ahead));
      }
    }
    return new DimensionsReport.Dimension(name, total, listed);
  }

  private Row row(DimensionValue value, ValueHistory history) {
    ValueAnalysis analysis =
        new ValueAnalysis(history.history(), schedule.eventsOf(value), endMillis);
    return new Row(value, complete ? analysis.current() : history.latest(), analysis);
  }

  private DimensionsReport.Value describe(Row row, double total, Duration ahead) {
    ValueAnalysis analysis = row.analysis();
    Rate usual = analysis.usual();
    return new DimensionsReport.Value(
        row.value().value(),
        row.rate().reads(),
        row.rate().writes(),
        total > 0 ? Math.min(1, row.rate().total() / total) : 0,
        usual.isKnown() ? usual.total() : null,
        complete ? analysis.trend() : "unknown",
        analysis
            .forecast(ahead)
            .map(load -> new DimensionsReport.Interval(load.mean(), load.lower(), load.upper()))
            .orElse(null),
        analysis.anomalies(),
        segments.segmentsOf(row.value()).limit(SEGMENTS_MAX).toList());
  }
}
