package io.starling.node.control.pace;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;

/** Reads from a node's report when its load will cross the threshold. */
final class PeakForecast {
  private PeakForecast() {}

  /**
   * Seconds from now, interpolated between the horizons; infinite if no overload is forecast.
   *
   * @param backgroundCores what the node uses besides its segments' load and the moves
   */
  static double secondsUntilOverload(LoadReport load, double backgroundCores, double threshold) {
    double before = utilisation(load, backgroundCores, new LoadAhead(0, 0, 0, 0, 0));
    if (before >= threshold
        || load.isSaturated()
        || load.loops().stream().anyMatch(loop -> loop.movable() >= threshold)) {
      return 0;
    }
    int from = 0;
    for (LoadAhead ahead : load.ahead()) {
      double then = utilisation(load, backgroundCores, ahead);
      if (then >= threshold) {
        return from + (ahead.seconds() - from) * (threshold - before) / (then - before);
      }
      before = then;
      from = ahead.seconds();
    }
    return Double.POSITIVE_INFINITY;
  }

  private static double utilisation(LoadReport load, double backgroundCores, LoadAhead ahead) {
    Resources now = load.movable();
    Resources capacity = load.capacity();
    return Math.max(
        share(now.cpu() + backgroundCores + ahead.cpu(), capacity.cpu()),
        Math.max(
            share(now.network() + ahead.network(), capacity.network()),
            share(now.diskIo() + ahead.diskIo(), capacity.diskIo())));
  }

  private static double share(double used, double capacity) {
    return capacity > 0 ? used / capacity : 0;
  }
}
