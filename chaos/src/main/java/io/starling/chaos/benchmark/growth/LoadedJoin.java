package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.RunningLoad;
import java.io.IOException;
import java.time.Duration;

/** A join while clients send requests, with their latencies in each phase. */
public record LoadedJoin(
    JoinTimer.Result join, Latencies before, Latencies starting, Latencies during) {
  /** Long, because polls compete with the measured requests for CPU. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Watches a load that has just started for the time {@code before}, then adds the node. */
  public static LoadedJoin measure(
      GrowingCluster cluster, int entries, RunningLoad load, Duration before)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Thread.sleep(before);
    long started = System.nanoTime();
    JoinTimer.Result join = cluster.timeJoin(entries, POLL_INTERVAL, JoinTimer.TRANSFER_TIMEOUT);
    return new LoadedJoin(
        join,
        load.within(begin, started),
        load.within(started, join.joinNanos()),
        load.overlapping(join.joinNanos(), join.endNanos()));
  }

  /** A Markdown table of the phases. The last one runs from the end of the join until now. */
  public String table(RunningLoad load) {
    PhaseTable table = new PhaseTable(before);
    table.add("new node starts", starting);
    table.add("data transfer", during);
    table.add("after", load.within(join.endNanos(), System.nanoTime()));
    return table.toString();
  }
}
