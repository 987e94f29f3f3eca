package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.process.ClusterUnderTest;
import java.io.IOException;
import java.time.Duration;

/**
 * Servers that run, and the tool that puts load on them. The servers belong to whoever started
 * them: several contestants may be the same servers, asked in different ways.
 *
 * @param name as it is called in a table
 */
record Contestant(String name, ClusterUnderTest servers, LoadTool tool) {
  /** Does a task once. */
  Measurement measure(Task task, Duration duration) throws IOException, InterruptedException {
    long before = servers.cpuMillis();
    LoadTool.Outcome outcome = tool.run(task, duration);
    return Measurement.of(outcome, servers.cpuMillis() - before);
  }
}
