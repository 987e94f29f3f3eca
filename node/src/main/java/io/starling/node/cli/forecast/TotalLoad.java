package io.starling.node.cli.forecast;

import io.starling.node.table.ColumnName;
import io.starling.node.table.SamplingGrid;
import io.starling.node.table.SeriesReader;
import io.starling.node.table.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The load of a whole cluster as a series without keys. Each sample holds until the next. */
public final class TotalLoad {
  private static final int SAMPLES_MAX = 5_000_000;

  /** What a value is. */
  public enum Measure {
    /** Requests in one step of the series. */
    COUNT,
    /** Requests per second. */
    RATE
  }

  private final TreeMap<Long, Double> samples = new TreeMap<>();
  private final long stepMillis;
  private final long perMillis;

  /**
   * Reads the series.
   *
   * @param column null to detect it
   * @param measure null if the name of the column is to tell
   */
  public TotalLoad(Table table, @Nullable String column, @Nullable Measure measure)
      throws IOException {
    SeriesReader series = new SeriesReader(table, column, null, 1);
    if (!series.hasTimes()) {
      throw table.error("no column holds times");
    }
    if (measure == null && !ColumnName.COUNT.matches(series.name())) {
      throw table.error(
          "this "
              + (table.format() == Table.Format.JSON ? "JSON" : "table")
              + " has no keys. To import it as total load, give --total rate (requests per second) or --total count (requests per step); or name the keys with --key");
    }
    while (series.advance()) {
      if (!Double.isNaN(series.load())) {
        samples.merge(series.atMillis(), series.load(), Double::sum);
      }
      if (samples.size() > SAMPLES_MAX) {
        throw table.error("more than the limit of 5,000,000 samples");
      }
    }
    this.stepMillis =
        SamplingGrid.of(samples.keySet().stream().mapToLong(Long::longValue).toArray())
            .orElseThrow(() ->
                table.error(
                    "there are no keys, and a total load needs two or more evenly spaced samples"))
            .stepMillis();
    this.perMillis = measure == Measure.RATE ? 1000 : stepMillis;
    table.warn(
        "no keys: '"
            + series.name()
            + "' is taken as all requests per "
            + BigDecimal.valueOf(perMillis, 3).stripTrailingZeros().toPlainString()
            + " s and spread evenly over the segments (see --total)");
  }

  /** The number of samples. */
  public int size() {
    return samples.size();
  }

  /** Spreads the load evenly over so many segments; returns how many samples were out of range. */
  public long addTo(LoggedLoad load, int segments, long shiftMillis) {
    long left = 0;
    for (Map.Entry<Long, Double> sample : samples.entrySet()) {
      long from = sample.getKey();
      long until = Objects.requireNonNullElse(samples.higherKey(from), from + stepMillis);
      left +=
          load.addRate(
                  0,
                  from + shiftMillis,
                  until + shiftMillis,
                  sample.getValue() / perMillis / segments)
              ? 0
              : 1;
    }
    load.share(0, segments);
    return left;
  }
}
