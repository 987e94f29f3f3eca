package io.starling.chaos.evaluation.anomalies;

import io.starling.node.cli.anomalies.RecordedSeries;
import io.starling.node.input.InputException;
import io.starling.node.table.NumberColumn;
import io.starling.node.table.Row;
import io.starling.node.table.Table;
import io.starling.node.table.TableHints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Metrics of one server, as the data sets ASD and SMD have them: a row for each moment.
 *
 * @param before rows from when nothing is said of anomalies
 * @param labelled the rows after them
 * @param anomalous for each of these, whether people have called it so
 */
record ServerMetrics(String name, double[][] before, double[][] labelled, boolean[] anomalous) {
  private static final long BYTES_MAX = 128 << 20;
  private static final String BEFORE = "_train.csv.gz";
  private static final String LABELLED = "_test.csv.gz";
  private static final String LABELS = "_test_label.txt.gz";

  /** Every server of a folder, in the order of their names. */
  static List<ServerMetrics> read(Path folder, TableHints hints) throws IOException {
    List<String> names;
    try (Stream<Path> files = Files.list(folder)) {
      names =
          files
              .map(file -> String.valueOf(file.getFileName()))
              .filter(name -> name.endsWith(BEFORE))
              .map(name -> name.substring(0, name.length() - BEFORE.length()))
              .sorted()
              .toList();
    }
    List<ServerMetrics> servers = new ArrayList<>();
    for (String name : names) {
      double[][] before = numbers(folder.resolve(name + BEFORE), hints);
      double[][] labelled = numbers(folder.resolve(name + LABELLED), hints);
      double[][] labels = numbers(folder.resolve(name + LABELS), hints);
      if (labels.length != labelled.length || before[0].length != labelled[0].length) {
        throw new InputException(
            folder.resolve(name + LABELLED),
            "it needs one row for each label, and the columns of " + name + BEFORE);
      }
      boolean[] anomalous = new boolean[labels.length];
      for (int i = 0; i < labels.length; i++) {
        anomalous[i] = labels[i][0] > 0;
      }
      servers.add(new ServerMetrics(name, before, labelled, anomalous));
    }
    return servers;
  }

  private static double[][] numbers(Path file, TableHints hints) throws IOException {
    try (Table table = Table.open(file, hints, BYTES_MAX)) {
      int width =
          table.sample().stream()
              .mapToInt(Row::width)
              .max()
              .orElseThrow(() -> table.error("there are no data rows"));
      // One reader for all columns, so that the decimal mark is settled once.
      NumberColumn numbers = new NumberColumn(table, 0);
      int first = table.header().indexOf("") == 0 ? 1 : 0;
      List<double[]> rows = new ArrayList<>();
      for (Row row = table.next(); row != null; row = table.next()) {
        table.requireWidth(row, Math.min(width, table.width()));
        double[] values = new double[width - first];
        for (int i = first; i < width; i++) {
          values[i - first] = numbers.read(row, i);
        }
        rows.add(values);
        RecordedSeries.requireWithinLimit(table, rows.size());
      }
      return rows.toArray(double[][]::new);
    }
  }

  int metrics() {
    return before[0].length;
  }
}
