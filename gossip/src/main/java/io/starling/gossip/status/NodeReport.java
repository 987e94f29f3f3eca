package io.starling.gossip.status;

import java.util.List;

/**
 * What a node says of itself. Bounded, so that many fit into a message.
 *
 * @param operationsPerSecond commands executed, as an average over the last seconds
 * @param leave whether it means to stay: otherwise nothing new is placed on it
 * @param moves that it takes part in as the primary of the segment
 * @param health how likely it is to fail
 * @param heaviest segments, the heaviest first, at most {@link #HEAVIEST_MAX}
 * @param warming whether it is running scratch load to compile its code, and wants no roles yet
 */
public record NodeReport(
    Endpoints endpoints,
    Utilisation utilisation,
    float operationsPerSecond,
    Holdings holdings,
    NodeLifecycle leave,
    LoadReport load,
    Reserve reserve,
    MovesReport moves,
    HealthReport health,
    List<HeavySegment> heaviest,
    ScalingReport scaling,
    MaintenancePlan maintenance,
    boolean warming) {
  /** Segments that a node tells of. */
  public static final int HEAVIEST_MAX = 8;

  public NodeReport {
    if (heaviest.size() > HEAVIEST_MAX) {
      throw new IllegalArgumentException("too many heavy segments in a report: " + heaviest.size());
    }
    heaviest = List.copyOf(heaviest);
  }

  /** A report without events or transient copies. */
  public NodeReport(
      Endpoints endpoints,
      Utilisation utilisation,
      float operationsPerSecond,
      Holdings holdings,
      NodeLifecycle leave,
      LoadReport load,
      Reserve reserve,
      MovesReport moves,
      HealthReport health,
      List<HeavySegment> heaviest) {
    this(
        endpoints,
        utilisation,
        operationsPerSecond,
        holdings,
        leave,
        load,
        reserve,
        moves,
        health,
        heaviest,
        ScalingReport.NONE,
        MaintenancePlan.NONE,
        /* warming= */ false);
  }

  public NodeReport withScaling(ScalingReport changed) {
    return new NodeReport(
        endpoints,
        utilisation,
        operationsPerSecond,
        holdings,
        leave,
        load,
        reserve,
        moves,
        health,
        heaviest,
        changed,
        maintenance,
        warming);
  }

  public NodeReport withMaintenance(MaintenancePlan plan) {
    return new NodeReport(
        endpoints,
        utilisation,
        operationsPerSecond,
        holdings,
        leave,
        load,
        reserve,
        moves,
        health,
        heaviest,
        scaling,
        plan,
        warming);
  }

  public NodeReport withWarming(boolean changed) {
    return new NodeReport(
        endpoints,
        utilisation,
        operationsPerSecond,
        holdings,
        leave,
        load,
        reserve,
        moves,
        health,
        heaviest,
        scaling,
        maintenance,
        changed);
  }
}
