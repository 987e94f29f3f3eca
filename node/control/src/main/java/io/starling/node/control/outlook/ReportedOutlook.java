package io.starling.node.control.outlook;

import static io.starling.forecast.shed.Outlook.RATES;

import io.starling.forecast.shed.Outlook;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadOutlook.Estimate;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Converts an {@link Outlook} to and from its gossiped form. */
public final class ReportedOutlook {
  /** Prices that differ by more are not those of equal work. */
  private static final double PRICE_RATIO_MAX = 3;

  private ReportedOutlook() {}

  static List<Estimate> encode(Outlook load, List<Duration> horizons) {
    List<Estimate> estimates = new ArrayList<>();
    for (int moment = 0; moment <= horizons.size(); moment++) {
      estimates.add(
          new Estimate(
              moment == 0 ? 0 : (int) horizons.get(moment - 1).toSeconds(),
              bounded(load.mean(moment, 0)),
              bounded(load.mean(moment, 1)),
              bounded(load.mean(moment, 2)),
              bounded(Math.sqrt(load.variance(moment, 0))),
              bounded(Math.sqrt(load.variance(moment, 1))),
              bounded(Math.sqrt(load.variance(moment, 2)))));
    }
    return estimates;
  }

  /**
   * A peer's load at this node's horizons. The peer may have other horizons, or run an older
   * release. A rise of its CPU load is converted to this node's price: equal nodes learn marginal
   * costs that differ twofold, depending on how busy they have been.
   *
   * @param workPrice see {@link OutlookTracker#workPrice}
   */
  public static Outlook decode(LoadReport report, List<Duration> horizons, double workPrice) {
    double itsPrice = report.outlook().workPrice();
    double ratio =
        workPrice > 0 && itsPrice > 0
            ? Math.clamp(workPrice / itsPrice, 1 / PRICE_RATIO_MAX, PRICE_RATIO_MAX)
            : 1;
    List<Estimate> estimates =
        report.outlook().estimates().isEmpty()
            ? ofOlderRelease(report)
            : report.outlook().estimates();
    double[] means = new double[(1 + horizons.size()) * RATES];
    double[] variances = new double[means.length];
    int next = 0;
    for (int moment = 0; moment <= horizons.size(); moment++) {
      long seconds = moment == 0 ? 0 : horizons.get(moment - 1).toSeconds();
      while (next < estimates.size() - 1 && estimates.get(next).seconds() < seconds) {
        next++;
      }
      Estimate estimate = estimates.get(next);
      int at = moment * RATES;
      double rise = Math.max(0, estimate.cpu() - estimates.getFirst().cpu());
      means[at] = estimate.cpu() + (ratio - 1) * rise;
      means[at + 1] = estimate.network();
      means[at + 2] = estimate.diskIo();
      variances[at] = square(estimate.cpuDeviation());
      variances[at + 1] = square(estimate.networkDeviation());
      variances[at + 2] = square(estimate.diskIoDeviation());
    }
    return Outlook.of(means, variances);
  }

  private static List<Estimate> ofOlderRelease(LoadReport report) {
    List<Estimate> estimates = new ArrayList<>();
    estimates.add(certain(report.movable(), new LoadAhead(0, 0, 0, 0, 0)));
    report.ahead().stream()
        .limit(1)
        .forEach(change -> estimates.add(certain(report.movable(), change)));
    return estimates;
  }

  private static Estimate certain(Resources now, LoadAhead change) {
    return new Estimate(
        change.seconds(),
        bounded(now.cpu() + change.cpu()),
        bounded(now.network() + change.network()),
        bounded(now.diskIo() + change.diskIo()),
        0,
        0,
        0);
  }

  private static float bounded(double amount) {
    return amount > 0 ? (float) Math.min(amount, Float.MAX_VALUE) : 0;
  }

  private static double square(double value) {
    return value * value;
  }
}
