package io.starling.node.cli.series;

import io.starling.node.table.CellKind;
import io.starling.node.table.NumberColumn;
import io.starling.node.table.Row;
import io.starling.node.table.SeriesReader;
import io.starling.node.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads recorded load: a series in each row if the header is {@code V1,V2,...}, else a sample. */
final class LoadFile {
  private final Path file;
  private final LoadOptions options;

  LoadFile(Path file, LoadOptions options) {
    this.file = file;
    this.options = options;
  }

  /** The loads of the file, in its order. */
  List<Load> read() throws IOException {
    try (Table table = Table.open(file, options.format.hints(), Table.BYTES_MAX)) {
      boolean inRows = table.name(0).equalsIgnoreCase("V1") && table.name(1).equalsIgnoreCase("V2");
      return inRows ? seriesInRows(table) : samplesInRows(table);
    }
  }

  private List<Load> seriesInRows(Table table) throws IOException {
    if (options.column != null || options.key != null) {
      throw table.error("it has a series in each row: there are no columns to choose from");
    }
    List<Load> loads = new ArrayList<>();
    NumberColumn numbers = new NumberColumn(table, 1);
    long total = 0;
    for (Row row = table.next(); row != null; row = table.next()) {
      int end = row.cells().size();
      while (end > 1 && CellKind.isMissing(row.cell(end - 1))) {
        end--;
      }
      if (end == 1) {
        table.warn("the series in line " + row.line() + " has no values");
      }
      total += end;
      Segments.requireWithinLimit(total);
      double[] samples = new double[end - 1];
      for (int i = 1; i < end; i++) {
        samples[i - 1] = numbers.requireLoad(numbers.read(row, i), row, i);
      }
      loads.add(new Load(row.cell(0), 0, options.step.toMillis(), samples));
    }
    if (loads.isEmpty()) {
      throw table.error("there are no data rows");
    }
    return loads;
  }

  private List<Load> samplesInRows(Table table) throws IOException {
    SeriesReader series =
        new SeriesReader(table, options.column, options.key, options.step.toMillis());
    Segments segments =
        new Segments(
            options.isKeyed() ? options.segments : 1, options.isKeyed(), series.isEvents());
    while (series.advance()) {
      segments.add(series.key(), series.atMillis(), series.load());
    }
    return segments.loads(
        options.every, options.step, String.valueOf(file.getFileName()), table::warn);
  }
}
