package io.starling.chaos.evaluation.scaling;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Knows the future. With a headroom of 1 it is never overloaded. */
final class OracleRule implements Autoscaler.Family {
  private final double[] withinLead;
  private final double[] withinRestart;

  OracleRule(double[] demand, Provisioning provisioning) {
    withinLead = peaks(demand, provisioning.leadMinutes() + 1);
    withinRestart = peaks(demand, provisioning.leadMinutes() + 1 + provisioning.drainMinutes());
  }

  /** Keeps a node whenever draining it and starting another would cost more. */
  @Override
  public Autoscaler start(double nodeCapacity, double headroom) {
    return (minute, ready, ordered) ->
        (int)
            Math.ceil(
                Math.clamp(
                    ordered,
                    withinLead[minute] * headroom / nodeCapacity,
                    withinRestart[minute] * headroom / nodeCapacity));
  }

  private static double[] peaks(double[] demand, int minutes) {
    return IntStream.range(0, demand.length)
        .mapToDouble(now ->
            Arrays.stream(demand, now + 1, Math.min(demand.length, now + 1 + minutes))
                .max()
                .orElse(demand[now]))
        .toArray();
  }
}
