package io.starling.chaos.benchmark.comparison;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Compares how fast a fourth server receives its data, without client load. */
record JoinSpeed(Comparison comparison, int rounds, int entries) {
  /** Enough for every segment to have entries, and few enough to show the fixed cost of a join. */
  static final int ENTRIES_MIN = 10_000;

  /** With this multiple of the entries, the transfer dominates the fixed cost. */
  static final int MANY_FACTOR = 5;

  /** Measures all products and returns the results in Markdown. */
  String run(Stage stage) throws IOException, InterruptedException {
    if (comparison.quick()) {
      return summary(entries, measure(stage, withThreeCopies(), entries));
    }
    Hazelcast hazelcast = comparison.hazelcast();
    String redis = comparison.products().onPath().name();
    List<Join> all = new ArrayList<>(withThreeCopies());
    if (hazelcast != null) {
      all.add(Join.hazelcast(hazelcast, 1));
    }
    all.add(RedisJoin.of(redis, 10, "default"));
    all.add(RedisJoin.of(redis, 100, "a whole slot at once"));
    all.addAll(baselines());
    return """
    **A fourth node joins three** that hold %,d entries (16 B keys, %d B values) and have been idle \
    for %d s. Medians of %d interleaved rounds, each on new servers. The table counts the entry \
    copies that end up on the new node, a quarter of all copies. Time runs from the join, or from \
    the first copy, until the last copy is in service. MB/s counts values only. CPU time covers \
    all four servers from the join. Starling writes the data to a journal and files and verifies \
    it with Merkle trees; Hazelcast and Redis keep it in memory. A Redis Cluster node has joined \
    when all nodes know it; `redis-cli --cluster reshard` then moves a quarter of the slots. \
    "No server" rows are baselines: one process sends the entries with LZ4, then hashes, stores \
    and syncs them (`chaos/bench/BareCopy.java`).

    %s
    The same with %,d entries, which shows the fixed cost of a join:

    %s\
    """
        .formatted(
            entries,
            Growth.VALUE_BYTES,
            Join.IDLE.toSeconds(),
            rounds,
            table(measure(stage, all, entries)),
            ENTRIES_MIN,
            table(measure(stage, withThreeCopies(), ENTRIES_MIN)));
  }

  /** Like {@link #run}, with more entries and without the products that keep fewer copies. */
  String runWithMany(Stage stage, int many) throws IOException, InterruptedException {
    List<Join> joins = Stream.concat(withThreeCopies().stream(), baselines().stream()).toList();
    return summary(many, measure(stage, joins, many));
  }

  private String summary(int count, List<Row> rows) {
    return "**A fourth node joins three idle nodes with %,d entries** of %d B. %s.%n%n%s"
        .formatted(
            count,
            Growth.VALUE_BYTES,
            rounds == 1 ? "One round" : "Medians of " + rounds + " rounds",
            table(rows));
  }

  private List<Join> withThreeCopies() {
    Hazelcast hazelcast = comparison.hazelcast();
    return hazelcast == null
        ? List.of(starling())
        : List.of(starling(), Join.hazelcast(hazelcast, 2));
  }

  /** An equal join that another part has measured counts as one round. */
  private Join starling() {
    Join join = Join.starling();
    return new Join(
        join.name(),
        (stage, count) -> {
          Growth known = comparison.idleJoins().remove(count);
          return known == null ? join.procedure().run(stage, count) : known;
        });
  }

  private List<Join> baselines() {
    Hazelcast hazelcast = comparison.hazelcast();
    return hazelcast == null || comparison.quick()
        ? List.of()
        : List.of(
            Join.bare(hazelcast, "ENTRIES", "entries inserted into Chronicle maps"),
            Join.bare(hazelcast, "FILES", "whole files written and opened as maps"));
  }

  record Row(String name, List<Growth> rounds) {}

  private List<Row> measure(Stage stage, List<Join> joins, int count)
      throws IOException, InterruptedException {
    List<Row> rows = joins.stream().map(join -> new Row(join.name(), new ArrayList<>())).toList();
    for (int round = 1; round <= rounds; round++) {
      for (int i = joins.size() - 1; i >= 0; i--) {
        try (Stage own = stage.nested()) {
          Growth growth = joins.get(i).procedure().run(own, count);
          rows.get(i).rounds().add(growth);
          comparison
              .progress()
              .printf(
                  Locale.ROOT,
                  "round %d, %s: %,.0f copies, %.2f s from the join, %.2f s from the first copy, %.2f"
                      + " us CPU/copy%n",
                  round,
                  joins.get(i).name(),
                  growth.copies(),
                  growth.secondsFromJoin(),
                  growth.secondsFromFirst(),
                  growth.cpuMicros());
        }
      }
    }
    return rows;
  }

  /** The first row is Starling's. Ratios are above 1 where Starling is faster. */
  static String table(List<Row> rows) {
    Table table =
        new Table(
            "<servers",
            ">copies on the new node",
            ">s from the join",
            ">copies/s",
            ">MB/s",
            ">s from the first copy",
            ">copies/s",
            ">MB/s",
            ">CPU us/copy",
            ">Starling speedup from the join",
            ">from the first copy");
    Growth starling = Growth.median(rows.getFirst().rounds());
    for (Row row : rows) {
      Growth median = Growth.median(row.rounds());
      double fromJoin = median.perSecondFromJoin();
      double fromFirst = median.perSecondFromFirst();
      boolean first = row.equals(rows.getFirst());
      table.row(
          row.name(),
          fixed(median.copies(), 0),
          fixed(median.secondsFromJoin(), 1),
          fixed(fromJoin, 0),
          fixed(fromJoin * Growth.VALUE_BYTES / 1e6, 0),
          fixed(median.secondsFromFirst(), 1),
          fixed(fromFirst, 0),
          fixed(fromFirst * Growth.VALUE_BYTES / 1e6, 0),
          fixed(median.cpuMicros(), 1),
          first ? "" : fixed(starling.perSecondFromJoin() / fromJoin, 2),
          first ? "" : fixed(starling.perSecondFromFirst() / fromFirst, 2));
    }
    return table.markdown();
  }
}
