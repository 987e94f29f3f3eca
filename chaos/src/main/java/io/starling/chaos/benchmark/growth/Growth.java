package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.load.BulkFill;
import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.report.Quantiles;
import java.io.IOException;
import java.util.List;

/**
 * The speed of a transfer to a new server.
 *
 * @param copies entries that the server received
 * @param secondsFromJoin from its join until the last entry arrived
 * @param secondsFromFirst from the first entry until the last
 * @param cpuMicros CPU time of all servers per entry, counted from the join
 */
public record Growth(
    double copies, double secondsFromJoin, double secondsFromFirst, double cpuMicros) {
  /** The value size in all timed joins. */
  public static final int VALUE_BYTES = 200;

  /** Writes the entries for a timed join, and returns a load on them. */
  public static BenchLoad fill(ClusterUnderTest servers, int entries)
      throws IOException, InterruptedException {
    BulkFill.run(servers, entries, VALUE_BYTES);
    return BenchLoad.of(Endpoints.primaries(servers, 0), entries, VALUE_BYTES);
  }

  public double perSecondFromJoin() {
    return copies / secondsFromJoin;
  }

  public double perSecondFromFirst() {
    return copies / secondsFromFirst;
  }

  /** The median of each component, taken separately. */
  public static Growth median(List<Growth> rounds) {
    return new Growth(
        new Quantiles(rounds, Growth::copies).median(),
        new Quantiles(rounds, Growth::secondsFromJoin).median(),
        new Quantiles(rounds, Growth::secondsFromFirst).median(),
        new Quantiles(rounds, Growth::cpuMicros).median());
  }
}
