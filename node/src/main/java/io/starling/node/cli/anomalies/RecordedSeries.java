package io.starling.node.cli.anomalies;

import io.starling.node.cli.prometheus.QuerySeries;
import io.starling.node.input.InputException;
import io.starling.node.table.CellKind;
import io.starling.node.table.SeriesReader;
import io.starling.node.table.Table;
import io.starling.node.table.TableHints;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One column of a table, with its times.
 *
 * @param name of the column
 */
public record RecordedSeries(String name, List<Sample> samples) {
  private static final long MILLIS_WITHOUT_TIMES = 60_000;
  private static final int SAMPLES_MAX = 4_000_000;

  /**
   * A value at a time.
   *
   * @param time as the table has it; the number of the row if it has none
   * @param value not a number where the cell holds none
   */
  public record Sample(String time, long atMillis, double value) {
    public long epochSecond() {
      return Math.floorDiv(atMillis, 1000);
    }
  }

  /**
   * Reads a series and sorts it by time.
   *
   * @param column its name or its number from 1; null for the first that holds values
   */
  static RecordedSeries read(Path file, TableHints hints, @Nullable String column)
      throws IOException {
    try (Table table = Table.open(file, hints, Table.BYTES_MAX)) {
      if (column == null && table.name(0).equals("V1") && table.kind(0) == CellKind.TEXT) {
        throw table.error("it has a series in each row; this command needs a sample in each row");
      }
      SeriesReader series = new SeriesReader(table, column, null, MILLIS_WITHOUT_TIMES);
      List<Sample> samples =
          series.isEvents() ? perSecond(table, series) : asRecorded(table, series);
      samples.sort(Comparator.comparingLong(Sample::atMillis));
      long repeated =
          IntStream.range(1, samples.size())
              .filter(i -> samples.get(i).atMillis() == samples.get(i - 1).atMillis())
              .count();
      if (repeated > 0) {
        table.warn(repeated + " rows repeat a time; all rows are read as one series");
      }
      return new RecordedSeries(series.name(), samples);
    }
  }

  /** The samples of a Prometheus series, without its gaps. */
  static RecordedSeries of(QuerySeries series) {
    return new RecordedSeries(
        series.name(),
        IntStream.range(0, series.values().length)
            .filter(i -> !Double.isNaN(series.values()[i]))
            .mapToObj(i ->
                new Sample(
                    series.time(i).toString(), series.time(i).toEpochMilli(), series.values()[i]))
            .toList());
  }

  /** The samples in the order of the file. */
  public static List<Sample> asRecorded(Table table, SeriesReader series) throws IOException {
    List<Sample> samples = new ArrayList<>();
    while (series.advance()) {
      samples.add(new Sample(series.label(), series.atMillis(), series.value()));
      requireWithinLimit(table, samples.size());
    }
    return samples;
  }

  private static List<Sample> perSecond(Table table, SeriesReader series) throws IOException {
    TreeMap<Long, Double> counts = new TreeMap<>();
    while (series.advance()) {
      counts.merge(series.atMillis(), series.value(), Double::sum);
      requireWithinLimit(table, (counts.lastKey() - counts.firstKey()) / 1000);
    }
    List<Sample> samples = new ArrayList<>();
    for (long at = counts.firstKey(); at <= counts.lastKey(); at += 1000) {
      samples.add(
          new Sample(Instant.ofEpochMilli(at).toString(), at, counts.getOrDefault(at, 0.0)));
    }
    return samples;
  }

  public static void requireWithinLimit(Table table, long samples) throws InputException {
    if (samples > SAMPLES_MAX) {
      throw table.error("more than the limit of 4,000,000 samples");
    }
  }
}
