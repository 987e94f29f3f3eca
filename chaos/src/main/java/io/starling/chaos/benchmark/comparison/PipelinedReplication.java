package io.starling.chaos.benchmark.comparison;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.stage.RedisProduct;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.report.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Pipelined writes to three new nodes, from their first request on, and then their idle cost. */
record PipelinedReplication(Comparison comparison, int rounds) implements Part {
  private static final Task TASK = new Task(Operation.SET, 50, 16);
  private static final int NODES = 3;
  private static final int KEYS = 200_000;
  private static final int VALUE_BYTES = 200;
  private static final int REQUESTS = 400_000;

  private static final int WARM_ROUNDS_MAX = 5;
  private static final Duration AFTER_START = Duration.ofSeconds(5);

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    RedisProduct product = comparison.products().preferred();
    try (Stage own = stage.nested()) {
      ClusterUnderTest other = own.redis(product, NODES - 1, true);
      return measure(stage.starlingWithSpare(/* oneSession= */ false), other, product);
    }
  }

  private String measure(ClusterUnderTest starling, ClusterUnderTest other, RedisProduct product)
      throws IOException, InterruptedException {
    Thread.sleep(AFTER_START);
    List<Measurement> ours = new ArrayList<>();
    List<Measurement> theirs = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      ours.add(round(starling));
      theirs.add(round(other));
      comparison
          .progress()
          .printf(
              Locale.ROOT,
              "round %d: Starling %,.0f/s, %s %,.0f/s%n",
              round,
              ours.getLast().perSecond(),
              product.name(),
              theirs.getLast().perSecond());
    }
    Table table =
        new Table(
            "<server", ">first round, SET/s", ">warm, SET/s", ">p50 ms", ">p99 ms", ">CPU us/op");
    addRow(table, "Starling", ours);
    addRow(table, product.name() + ", AOF, two asynchronous replicas", theirs);
    return """
    **Pipelined writes to three new nodes.** `redis-benchmark` sends %d rounds of %,d SETs to one \
    plain port: %d clients, pipeline %d, %,d keys, values of %d B. Warm figures are medians of \
    the last %d rounds.

    %s
    Warm, Starling has %s times the throughput of %s (median of the rounds' ratios). %s\
    """
        .formatted(
            rounds,
            REQUESTS,
            TASK.clients(),
            TASK.pipeline(),
            KEYS,
            VALUE_BYTES,
            warmRounds(),
            table.markdown(),
            fixed(StandingsTable.speedup(warm(ours), warm(theirs)), 2),
            product.name(),
            measureIdle(starling));
  }

  private static Measurement round(ClusterUnderTest servers) throws IOException {
    long before = servers.cpuMillis();
    LoadTool.Outcome outcome = new RedisBenchmark(servers, KEYS, VALUE_BYTES).send(TASK, REQUESTS);
    return Measurement.of(outcome, servers.cpuMillis() - before);
  }

  private String measureIdle(ClusterUnderTest starling) throws IOException, InterruptedException {
    Duration rest = Duration.ofSeconds(comparison.quick() ? 10 : 60);
    Duration window = rest.dividedBy(2);
    String sample = "%d s after %d s of rest".formatted(window.toSeconds(), rest.toSeconds());
    comparison.progress().println("measuring idle CPU for " + sample);
    Thread.sleep(rest);
    long before = starling.cpuMillis();
    Thread.sleep(window);
    double percent = 100.0 * (starling.cpuMillis() - before) / window.toMillis() / NODES;
    return "An idle node then uses %s %% of a core (measured for %s)."
        .formatted(fixed(percent, 1), sample);
  }

  private int warmRounds() {
    return Math.clamp(rounds / 2, 1, WARM_ROUNDS_MAX);
  }

  private List<Measurement> warm(List<Measurement> all) {
    return all.subList(rounds - warmRounds(), rounds);
  }

  private void addRow(Table table, String name, List<Measurement> all) {
    Measurement warm = Measurement.median(warm(all));
    table.row(
        name,
        fixed(all.getFirst().perSecond(), 0),
        fixed(warm.perSecond(), 0),
        fixed(warm.p50Millis(), 2),
        fixed(warm.p99Millis(), 2),
        fixed(warm.cpuMicros(), 2));
  }
}
