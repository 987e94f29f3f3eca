package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.Moment;
import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.LatencyRecorder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Looks once a second at how busy the nodes are, and how long calls take. For one thread. */
final class Attendance {
  private static final double VIOLATION = 0.8;

  private final Lines lines;
  private final double bytesPerSecond;
  private final LatencyRecorder latency;
  private Latencies all = Latencies.empty();
  private final List<Moment> moments = new ArrayList<>();
  private final long[] sentBytes;
  private long lastNanos;
  private int violations;

  /** Those of the nodes to their clients. */
  @FunctionalInterface
  interface Lines {
    long sentBytes(int node) throws IOException;
  }

  /**
   * @param bytesPerSecond that each line carries
   */
  Attendance(Lines lines, int nodes, long bytesPerSecond, LatencyRecorder latency) {
    this.lines = lines;
    this.bytesPerSecond = (double) bytesPerSecond;
    this.latency = latency;
    this.sentBytes = new long[nodes];
  }

  /** What was before does not count. */
  void begin(long nowNanos) throws IOException {
    for (int node = 0; node < sentBytes.length; node++) {
      sentBytes[node] = lines.sentBytes(node);
    }
    lastNanos = nowNanos;
    Latencies _ = latency.endInterval();
  }

  /**
   * A second is over.
   *
   * @param hour of the played day
   */
  Moment look(double hour, long nowNanos) throws IOException {
    double busiest = 0;
    for (int node = 0; node < sentBytes.length; node++) {
      long sent = lines.sentBytes(node);
      double share = (sent - sentBytes[node]) / (bytesPerSecond * (nowNanos - lastNanos) / 1e9);
      sentBytes[node] = sent;
      busiest = Math.max(busiest, share);
      violations += share > VIOLATION ? 1 : 0;
    }
    lastNanos = nowNanos;
    Latencies second = latency.endInterval();
    all = all.plus(second);
    Moment moment = new Moment(hour, busiest, second.millis(99));
    moments.add(moment);
    return moment;
  }

  List<Moment> moments() {
    return moments;
  }

  int violations() {
    return violations;
  }

  Latencies latency() {
    return all;
  }
}
