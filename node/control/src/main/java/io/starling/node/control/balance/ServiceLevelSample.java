package io.starling.node.control.balance;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The service quality and load that a node reported.
 *
 * @param p99Millis 0 if there were no requests
 * @param lagMillis event loop lag
 * @param refused rejected commands per second
 * @param cores used by its segments
 */
record ServiceLevelSample(double p99Millis, double lagMillis, double refused, double cores) {

  /** With so much more of what is bad as it has become more for others. */
  ServiceLevelSample risenAs(ServiceLevelSample others, ServiceLevelSample othersLater) {
    boolean wereAsked = others.p99Millis > 0;
    return new ServiceLevelSample(
        p99Millis + (wereAsked ? Math.max(0, othersLater.p99Millis - others.p99Millis) : 0),
        lagMillis + Math.max(0, othersLater.lagMillis - others.lagMillis),
        refused + Math.max(0, othersLater.refused - others.refused),
        cores);
  }

  /** The median of each; of p99 that of the seconds in which somebody asked. */
  static ServiceLevelSample median(List<ServiceLevelSample> samples) {
    return new ServiceLevelSample(
        median(
            samples.stream().filter(sample -> sample.p99Millis > 0).toList(),
            ServiceLevelSample::p99Millis),
        median(samples, ServiceLevelSample::lagMillis),
        median(samples, ServiceLevelSample::refused),
        median(samples, ServiceLevelSample::cores));
  }

  private static double median(
      List<ServiceLevelSample> samples, ToDoubleFunction<ServiceLevelSample> what) {
    double[] sorted = samples.stream().mapToDouble(what).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
  }

  /** How it was, and how it has become. */
  String to(ServiceLevelSample after) {
    return String.format(
        Locale.ROOT,
        "p99 %.1f -> %.1f ms, loop lag %.0f -> %.0f ms, %.0f -> %.0f rejected/s, %.2f -> "
            + "%.2f cores",
        p99Millis,
        after.p99Millis,
        lagMillis,
        after.lagMillis,
        refused,
        after.refused,
        cores,
        after.cores);
  }
}
