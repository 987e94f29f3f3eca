package io.starling.node.control.pace;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadOutlook.Estimate;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;
import java.util.ArrayList;
import java.util.List;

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
    for (LoadAhead ahead : horizons(load)) {
      double then = utilisation(load, backgroundCores, ahead);
      if (then >= threshold) {
        return from + (ahead.seconds() - from) * (threshold - before) / (then - before);
      }
      before = then;
      from = ahead.seconds();
    }
    return Double.POSITIVE_INFINITY;
  }

  /** The minutes that moves are decided for, and then the hours. */
  private static List<LoadAhead> horizons(LoadReport load) {
    List<Estimate> near = load.outlook().estimates();
    List<LoadAhead> all = new ArrayList<>();
    for (int i = 1; i < near.size(); i++) {
      Estimate now = near.getFirst();
      Estimate then = near.get(i);
      all.add(
          new LoadAhead(
              then.seconds(),
              then.cpu() - now.cpu(),
              then.network() - now.network(),
              0,
              0,
              then.diskIo() - now.diskIo(),
              0));
    }
    int covered = near.isEmpty() ? 0 : near.getLast().seconds();
    load.ahead().stream().filter(far -> far.seconds() > covered).forEach(all::add);
    return all;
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
