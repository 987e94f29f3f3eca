package io.starling.node.control.balance;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;

/**
 * The latest and the smoothed service quality of one node. It is updated in place, since every
 * decision updates every node.
 */
final class ServiceBaseline {
  private static final double SMOOTHING_NANOS = 10e9;

  private long incarnation;
  private long version;
  private long atNanos;
  private boolean news;
  private float latestP99Millis;
  private float latestLagMillis;
  private float latestRefused;
  private double latestCores;
  private double p99Millis;
  private double lagMillis;
  private double refused;
  private double cores;

  ServiceBaseline(NodeStatus first, long nowNanos) {
    add(first, 1, nowNanos);
  }

  void observe(NodeStatus status, long nowNanos) {
    news = status.stamp().version() != version || status.stamp().incarnation() != incarnation;
    if (news) {
      add(status, Math.min(1, (nowNanos - atNanos) / SMOOTHING_NANOS), nowNanos);
    }
  }

  private void add(NodeStatus status, double weight, long nowNanos) {
    LoadReport load = status.report().load();
    incarnation = status.stamp().incarnation();
    version = status.stamp().version();
    atNanos = nowNanos;
    latestP99Millis = load.p99Millis();
    latestLagMillis = load.loopLagMillis();
    latestRefused = load.turnedAwayPerSecond();
    latestCores = load.movable().cpu();
    // A p99 of 0 means that there were no requests.
    if (latestP99Millis > 0) {
      p99Millis += (p99Millis > 0 ? weight : 1) * (latestP99Millis - p99Millis);
    }
    lagMillis += weight * (latestLagMillis - lagMillis);
    refused += weight * (latestRefused - refused);
    cores += weight * (latestCores - cores);
  }

  /** Whether the last observed status was a new one. */
  boolean hasNews() {
    return news;
  }

  ServiceLevelSample latest() {
    return new ServiceLevelSample(latestP99Millis, latestLagMillis, latestRefused, latestCores);
  }

  ServiceLevelSample smoothed() {
    return new ServiceLevelSample(p99Millis, lagMillis, refused, cores);
  }

  /** The worse of the two, so that trouble that has just begun is not blamed on a later move. */
  ServiceLevelSample baseline() {
    return new ServiceLevelSample(
        Math.max(p99Millis, latestP99Millis),
        Math.max(lagMillis, latestLagMillis),
        Math.max(refused, latestRefused),
        cores);
  }
}
