package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.load.BenchLoad;
import io.starling.node.bench.BenchResult;
import io.starling.node.bench.Target;
import java.io.IOException;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/** {@code starling bench --closed-loop}, in this process. */
record StarlingBench(BenchLoad load) implements LoadTool {
  /** Writes every key of a {@link Task} to the target first. */
  static StarlingBench filled(Target target) throws IOException, InterruptedException {
    BenchLoad load = BenchLoad.of(target, Task.KEYS, Task.VALUE_BYTES);
    load.fill(/* failedShareMax= */ 0);
    return new StarlingBench(load);
  }

  @Override
  public String name() {
    return "starling bench";
  }

  @Override
  public LoadTool.Outcome run(Task task, Duration duration)
      throws IOException, InterruptedException {
    BenchLoad clients = load.withClients(task.clients(), task.operation() == Operation.GET ? 1 : 0);
    BenchResult result = clients.closedLoop(task.pipeline(), Duration.ZERO, duration);
    Histogram nanos = result.totals().all();
    return new LoadTool.Outcome(
        nanos.getTotalCount(),
        result.answersPerSecond(),
        nanos.getValueAtPercentile(50) / 1e6,
        nanos.getValueAtPercentile(99) / 1e6);
  }
}
