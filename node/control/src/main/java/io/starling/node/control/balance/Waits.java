package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Trigger;
import io.starling.forecast.shed.Urgency;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What each urgency waits for before it searches, and before it moves copies. A wait either lets a
 * cause show that it lasts, or lets the estimate catch up with a change.
 */
final class Waits {
  /** Measurements and reports show a change after this time. */
  private static final Duration MEASURED = Duration.ofSeconds(10);

  /** A burst, and the compiling after a new load, are over after this time. */
  private static final Duration PASSING = Duration.ofSeconds(30);

  /** After this time, averages and CPU use hold nothing from before a relief. */
  private static final Duration SETTLED = Duration.ofMinutes(1);

  /** A CPU quota was cut if it is below this share of what it was. */
  private static final double SHRUNK = 0.75;

  /** An imbalance must have lasted this many times as long as the copy that would even it out. */
  private static final double COPY_WAIT = 20;

  /** Otherwise one stalled copy would prevent the next, which could correct the measured rate. */
  private static final double COPY_WAIT_SECONDS_MAX = 4 * 3_600;

  private final BalancerState state;
  private final Reliefs reliefs;
  private final SpreadDecisions spreading;
  private final Surge surge;
  private final Relapses relapses;
  private final SaturationTracker saturation = new SaturationTracker();
  private long nowNanos;
  private double cores;
  private @Nullable Long quotaCutNanos;

  /** Whether a forecast rise caused the saturation. The peers then have load that reports lack. */
  private boolean beganWithRise;

  /** Since when this node has been at risk now, or one of its loops over the threshold. */
  private @Nullable Long overloadNanos;

  /** Since when it has been at risk at any moment. */
  private @Nullable Long riskNanos;

  Waits(BalancerState state, Reliefs reliefs, SpreadDecisions spreading, Surge surge) {
    this.state = state;
    this.reliefs = reliefs;
    this.spreading = spreading;
    this.surge = surge;
    this.relapses = new Relapses(state.policy.patience());
  }

  void observe(ProjectedCluster cluster) {
    nowNanos = cluster.reported.nowNanos;
    LoadReport own = cluster.report(state.self);
    saturation.observe(own.loops().stream().map(LoopLoad::latest).toList(), nowNanos);
    if (saturation.hasJustBegun()) {
      beganWithRise =
          state.outlook.hasRiseBegunWithin(Duration.ofNanos(cluster.reported.gossipNanos()));
    }
    // Operators resize all nodes alike, and until the peers report that, they seem to have room.
    if (cluster.ownCapacity().cpu() < SHRUNK * cores) {
      quotaCutNanos = nowNanos;
    }
    cores = cluster.ownCapacity().cpu();
    List<OverloadRisk> risks = cluster.risks();
    boolean present = !risks.isEmpty() && risks.getFirst().horizon().isZero();
    overloadNanos = since(overloadNanos, present || !state.overloadedLoops(own).isEmpty());
    riskNanos = since(riskNanos, !risks.isEmpty());
  }

  private @Nullable Long since(@Nullable Long sinceNanos, boolean lasts) {
    return lasts ? Objects.requireNonNullElse(sinceNanos, nowNanos) : null;
  }

  /** What holds back all moves of an urgency. */
  @Nullable Hold of(Urgency urgency, ProjectedCluster cluster) {
    Duration gossip = Duration.ofNanos(cluster.reported.gossipNanos());
    return Hold.first(
        Obstacle.QUOTA_CUT.lasting(left(gossip, quotaCutNanos)),
        switch (urgency) {
          case SATURATION ->
              Hold.first(
                  reliefs.untilReported(cluster),
                  Obstacle.REPORTS_LAG.when(beganWithRise && !saturation.isLasting()));
          case SURGE ->
              Hold.first(
                  ofChange(cluster),
                  Obstacle.OVERLOAD_FIRST.when(state.needsRelief(cluster.report(state.self))),
                  ofForecast(cluster));
          case OVERLOAD -> ofChange(cluster);
          case SHED ->
              Hold.first(
                  Obstacle.LOAD_CHANGED.lasting(saturation.newForNanos(nowNanos)),
                  spreading.whileBeingFilled(nowNanos),
                  spreading.whileFillEvensOut(nowNanos),
                  reliefs.afterAnyRelief(SETTLED, cluster.reported.nowMillis));
        });
  }

  /** The same for one risk. An announced event is no burst, and would begin during that wait. */
  @Nullable Hold of(OverloadRisk risk, ProjectedCluster cluster) {
    boolean present = risk.horizon().isZero();
    return Hold.first(
        of(Urgency.OVERLOAD, cluster),
        present ? ofBurst(overloadNanos) : ofForecast(cluster),
        present || state.outlook.beginsEventWithin(PASSING) ? null : ofBurst(riskNanos),
        risk.resource() == Resource.CPU ? spreading.whileBeingFilled(nowNanos) : null);
  }

  /** The same for an event loop that is over the threshold. */
  @Nullable Hold ofLoop(ProjectedCluster cluster) {
    return Hold.first(
        of(Urgency.OVERLOAD, cluster),
        ofBurst(overloadNanos),
        spreading.whileBeingFilled(nowNanos),
        Obstacle.PATIENCE.lasting(left(MEASURED, overloadNanos)));
  }

  /** After a jump or a relief, the averages would choose the wrong segments. */
  private @Nullable Hold ofChange(ProjectedCluster cluster) {
    return Hold.first(
        Obstacle.LOAD_CHANGED.lasting(saturation.newForNanos(nowNanos)),
        reliefs.afterLoadMoved(MEASURED, cluster));
  }

  /** When a rise has begun, its commands are still priced by the calm before it. */
  private @Nullable Hold ofForecast(ProjectedCluster cluster) {
    return Hold.first(
        Obstacle.RISE_BEGUN.when(state.outlook.hasRiseBegunWithin(PASSING)),
        Obstacle.FORECAST_UNSTEADY.lasting(surge.unsteadyForNanos(cluster.reported)));
  }

  private @Nullable Hold ofBurst(@Nullable Long sinceNanos) {
    return state.outlook.isBursty() ? Obstacle.BURST.lasting(left(PASSING, sinceNanos)) : null;
  }

  /**
   * In its first measure, a saturation may be on all nodes, or its load may just have left them.
   */
  @Nullable Hold ofFirstMeasure() {
    return Obstacle.LOAD_CHANGED.when(saturation.hasJustBegun());
  }

  /** A copy slows both its nodes. That is worth it around a relief or a surge only if they wait. */
  @Nullable Hold ofCopies(ProjectedCluster cluster) {
    boolean beginning =
        (surge.isExpected() && state.outlook.beginsEventWithin(PASSING))
            || state.outlook.hasRiseBegunWithin(PASSING);
    return Hold.first(
        Obstacle.COPIES_NOT_DUE.when(beginning), reliefs.afterLoadMoved(SETTLED, cluster));
  }

  /** No copy is made for a load near the threshold that is forecast to fall, unless it stays. */
  @Nullable Hold whileForecastToPass(OverloadRisk risk, ProjectedCluster cluster) {
    if (state.horizons.isEmpty() || risk.utilisation() > risk.threshold() + risk.deviation()) {
      return null;
    }
    double soon =
        cluster.ofNode(state.self).mean(1, Resource.RATES.indexOf(risk.resource()))
            / cluster.ownCapacity().get(risk.resource());
    return risk.horizon().isZero() && soon < risk.utilisation() - risk.deviation()
        ? Obstacle.COPIES_NOT_DUE.lasting(left(state.horizons.getFirst(), overloadNanos))
        : null;
  }

  /**
   * @param needed whether most of the load would stay if roles passed
   */
  @Nullable Hold ofCopiesUnderSaturation(boolean needed, ProjectedCluster cluster) {
    return Hold.first(
        Obstacle.MOVES_PENDING.when(reliefs.movesCopies()),
        reliefs.afterLoadMoved(MEASURED, cluster),
        Obstacle.COPIES_NOT_DUE.when(
            !saturation.isSteady() && (!needed || saturation.hasJustBegun())));
  }

  /** What holds back the moves that would even out a rate. */
  @Nullable Hold ofImbalance(Trigger trigger, ProjectedCluster cluster) {
    if (!Resource.RATES.contains(trigger.resource()) || isAboutSpace(trigger)) {
      return null;
    }
    long nowMillis = cluster.reported.nowMillis;
    LoadReport own = cluster.report(state.self);
    // A node far above the mean does not wait, but a burst or one full loop can put it there.
    boolean unsettled =
        state.outlook.isBursty()
            || state.outlook.hasShiftedWithin(PASSING)
            || state.needsRelief(own);
    double burstSeconds = unsettled ? (double) state.policy.patience().toSeconds() : 0;
    double seconds = Math.max(burstSeconds, relapses.waitSeconds(nowMillis)) - lasted(nowMillis);
    return Hold.first(
        Obstacle.OVERLOAD_FIRST.when(state.isOverloaded(own)),
        seconds > 0 ? Hold.of(Standstill.NOT_YET_CERTAIN) : null);
  }

  /** Whether an imbalance has lasted long enough to be worth the bytes of a move. */
  boolean isDue(Move<NodeId> move, Trigger trigger, ProjectedCluster cluster) {
    double bytes =
        move instanceof Move.MoveCopy ? (double) cluster.segmentLoad(move.segment()).bytes() : 0;
    double seconds = COPY_WAIT * state.rule.policy().transferSeconds(bytes);
    return isAboutSpace(trigger)
        || lasted(cluster.reported.nowMillis) + 1 >= Math.min(COPY_WAIT_SECONDS_MAX, seconds);
  }

  /** Memory or disk over the threshold, or a segment over its own, does not pass by itself. */
  private static boolean isAboutSpace(Trigger trigger) {
    return trigger.cause() == Trigger.Cause.SEGMENT_THRESHOLD
        || (trigger.cause() == Trigger.Cause.NODE_THRESHOLD
            && !Resource.RATES.contains(trigger.resource()));
  }

  private double lasted(long nowMillis) {
    return Math.max(0, (double) nowMillis - state.history.past().overSinceMillis()) / 1000;
  }

  /** This node has made moves to even out a rate. */
  void evenedOut(long nowMillis) {
    relapses.attempted(state.history.past().overSinceMillis(), nowMillis);
  }

  boolean hasSaturationLasted() {
    return saturation.isLasting();
  }

  boolean hasOverloadLasted() {
    return overloadNanos != null && left(MEASURED, overloadNanos) <= 0;
  }

  private long left(Duration time, @Nullable Long sinceNanos) {
    return sinceNanos == null ? 0 : sinceNanos + time.toNanos() - nowNanos;
  }
}
