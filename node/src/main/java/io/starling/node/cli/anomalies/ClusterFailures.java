package io.starling.node.cli.anomalies;

import io.starling.node.table.NumberColumn;
import io.starling.node.table.Row;
import io.starling.node.table.Table;
import io.starling.node.table.TableHints;
import io.starling.node.table.TimeColumn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * When the nodes of one cluster failed, from the records of Los Alamos National Laboratory
 * (LA-UR-05-7318-failure-data-1996-2005).
 *
 * @param nodes how many there were, numbered from 0
 * @param failures in order of time
 */
record ClusterFailures(int system, int nodes, List<Failure> failures) {
  private static final int NUMBER_MAX = 1_000_000;

  /** One node failed. */
  record Failure(int node, long epochSecond) {}

  /** All clusters of the file whose failures name a node, by their number. */
  static List<ClusterFailures> read(Path file, TableHints hints) throws IOException {
    try (Table table = Table.open(file, hints, Table.BYTES_MAX)) {
      return read(table);
    }
  }

  private static List<ClusterFailures> read(Table table) throws IOException {
    int system = table.column("System");
    int nodes = table.column("nodes");
    int node = table.column("nodenumz");
    TimeColumn started =
        new TimeColumn(table, table.column("Prob Started")).preferring(TableHints.DateOrder.MDY);
    NumberColumn numbers = new NumberColumn(table, node);
    TreeMap<Integer, List<Failure>> failures = new TreeMap<>();
    TreeMap<Integer, Integer> sizes = new TreeMap<>();
    long count = 0;
    for (Row row = table.next(); row != null; row = table.next()) {
      if (!Double.isNaN(numbers.read(row))) {
        int number = whole(table, numbers, row, system);
        int failed = whole(table, numbers, row, node);
        sizes.merge(number, Math.max(whole(table, numbers, row, nodes), failed + 1), Math::max);
        failures
            .computeIfAbsent(number, first -> new ArrayList<>())
            .add(new Failure(failed, started.read(row) / 1000));
        RecordedSeries.requireWithinLimit(table, ++count);
      }
    }
    if (count == 0) {
      throw table.error("no row names a node that failed");
    }
    failures.values().forEach(each -> each.sort(Comparator.comparingLong(Failure::epochSecond)));
    List<ClusterFailures> clusters = new ArrayList<>();
    failures.forEach((number, ofCluster) ->
        clusters.add(new ClusterFailures(number, sizes.getOrDefault(number, 0), ofCluster)));
    return clusters;
  }

  private static int whole(Table table, NumberColumn numbers, Row row, int column)
      throws IOException {
    double value = numbers.read(row, column);
    if (!(value >= 0 && value <= NUMBER_MAX && value % 1 == 0)) {
      throw table.error(row, column, "is not a whole number from 0 to " + NUMBER_MAX);
    }
    return (int) value;
  }
}
