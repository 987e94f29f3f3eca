package io.starling.chaos.evaluation.balance;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Resources;
import io.starling.node.control.outlook.SegmentForecast;
import io.starling.node.load.Demand;
import io.starling.node.load.KeyShares;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import io.starling.node.load.SegmentWork;
import io.starling.storage.id.NodeId;
import java.util.List;

/** A simulated segment: its configuration, size and load. */
final class ModelSegment {
  /** Load of a backup as a fraction of the primary's load. */
  static final double BACKUP_SHARE = 0.25;

  static final double BYTES_PER_CORE_SECOND = 30e6;
  static final double DISK_PER_BYTE = 1.3;
  private static final double RECENT_SECONDS = 5;
  private static final double MINUTE_SECONDS = 60;

  final int number;
  final long bytes;
  final double baseCores;
  private final KeyShares keyShares;
  Configuration configuration;

  /** What the primary was asked for in the last step. */
  double latestCores;

  /** The primary's load over the last seconds, which nodes gossip. */
  double recentCores;

  /** The primary's load over the last minute, by which nodes choose segments. */
  double minuteCores;

  SegmentForecast forecast = SegmentForecast.NONE;
  private SegmentForecast ofMinute = SegmentForecast.NONE;

  /** The first member is the primary. */
  ModelSegment(
      int number, double baseCores, double bytes, double hottestKeyShare, List<NodeId> members) {
    this.number = number;
    this.baseCores = baseCores;
    this.bytes = (long) bytes;
    this.keyShares = new KeyShares(hottestKeyShare, hottestKeyShare);
    this.configuration = new Configuration(number, 1, members.getFirst(), members);
    setSteadyLoad(baseCores);
  }

  void setSteadyLoad(double cores) {
    latestCores = cores;
    recentCores = cores;
    minuteCores = cores;
  }

  /** Adds a load that lasted for 1 to 5 seconds to the moving averages. */
  void measure(double cores, int seconds) {
    latestCores = cores;
    recentCores += (cores - recentCores) * (seconds / RECENT_SECONDS);
    minuteCores += (cores - minuteCores) * seconds / MINUTE_SECONDS;
    // A real node does this by its counts of commands, which the model lacks.
    forecast = ofMinute.at(recentCores);
  }

  void takeForecast(List<Prediction> cores) {
    takeForecast(cores, Double.POSITIVE_INFINITY);
  }

  /** See {@link SegmentForecast#baseline}. */
  void takeForecast(List<Prediction> cores, double baseline) {
    ofMinute = new SegmentForecast(cores, use(1, /* primary= */ true), 1, List.of(), baseline);
    forecast = ofMinute;
  }

  /** The forecast at the last horizon. */
  double expectedCores() {
    Prediction last =
        forecast.predictions().isEmpty() ? Prediction.UNCHANGED : forecast.predictions().getLast();
    return Math.max(0, last.persistence() * minuteCores + last.offset());
  }

  boolean isLedBy(NodeId node) {
    return configuration.primary().equals(node);
  }

  /** A member's load as a fraction of the primary's load. */
  double shareOf(NodeId member) {
    return isLedBy(member) ? 1 : BACKUP_SHARE;
  }

  /** The segment as one of its members measures it, which has served a share of its demand. */
  SegmentLoad loadOn(NodeId member, double servedShare) {
    boolean primary = isLedBy(member);
    return new SegmentLoad(
        number,
        primary,
        0,
        bytes,
        primary ? keyShares : KeyShares.NONE,
        0,
        List.of(),
        use(recentCores, primary),
        use(minuteCores, primary),
        List.of(),
        new SegmentWork(
            servedShare * shareOf(member) * latestCores, servedShare * BACKUP_SHARE * latestCores));
  }

  private SegmentUse use(double cores, boolean primary) {
    Resources asBackup = resources(cores * BACKUP_SHARE, bytes);
    return new SegmentUse(Demand.NONE, primary ? resources(cores, bytes) : asBackup, asBackup);
  }

  /** The resources that a CPU load and an amount of data take together. */
  static Resources resources(double cores, long bytes) {
    return new Resources(
        cores, (double) bytes, DISK_PER_BYTE * bytes, cores * BYTES_PER_CORE_SECOND);
  }
}
