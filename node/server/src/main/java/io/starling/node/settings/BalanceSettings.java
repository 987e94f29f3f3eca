package io.starling.node.settings;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.partition.PartitionSettings;
import java.time.Duration;
import java.util.OptionalDouble;

/**
 * How the segments of a cluster spread over its nodes. Every node should be told the same, but for
 * its capacity.
 *
 * @param capacity of this node
 * @param balanceOn what is made even
 * @param strategy how eagerly
 * @param nodeThreshold utilisation above which a node sheds, a fraction; empty: as the strategy has
 *     it
 * @param segmentThreshold fraction of this node's capacity above which a segment is shed; empty:
 *     none
 * @param confidence the required probability of staying within a limit
 * @param forecastHorizon how far ahead of forecast load segments begin to move; zero: not at all
 * @param forecastInterval between two looks at the load of a segment
 * @param addedLatencyMax by which requests for a segment in trouble may take longer elsewhere
 * @param moves the bounds on their pace when the node starts
 * @param ramp how long the reads of a segment take to move over to the newcomer that is to lead it
 * @param probation how long the old holder of a moved segment keeps its copy
 * @param evacuation how long a node that ails takes to hand over its primary roles
 * @param warmUp how long a node that has joined or come back takes to get its primary roles
 * @param grace how long a member may be away before it is replaced
 */
public record BalanceSettings(
    Capacity capacity,
    BalanceOn balanceOn,
    Strategy strategy,
    OptionalDouble nodeThreshold,
    OptionalDouble segmentThreshold,
    double confidence,
    Duration forecastHorizon,
    Duration forecastInterval,
    Duration addedLatencyMax,
    MoveSettings moves,
    Duration ramp,
    Duration probation,
    Duration evacuation,
    Duration warmUp,
    Duration grace,
    PartitionSettings partition) {
  private static final Duration FORECAST_HORIZON_MAX = Duration.ofDays(2);
  private static final Duration FORECAST_INTERVAL_MIN = Duration.ofSeconds(1);
  private static final Duration RAMP_MAX = Duration.ofMinutes(10);
  private static final Duration PROBATION_MAX = Duration.ofHours(1);
  private static final Duration GRACE_MIN = Duration.ofSeconds(1);
  private static final Duration GRACE_MAX = Duration.ofDays(7);

  public BalanceSettings {
    Range.check(Setting.FORECAST_HORIZON, forecastHorizon, Duration.ZERO, FORECAST_HORIZON_MAX);
    Range.check(
        Setting.FORECAST_INTERVAL, forecastInterval, FORECAST_INTERVAL_MIN, FORECAST_HORIZON_MAX);
    Range.check(Setting.MAX_ADDED_LATENCY, addedLatencyMax, Duration.ZERO, RAMP_MAX);
    Range.check(Setting.RAMP, ramp, Duration.ZERO, RAMP_MAX);
    Range.check(Setting.PROBATION, probation, Duration.ZERO, PROBATION_MAX);
    Range.check(Setting.EVACUATION, evacuation, Duration.ZERO, RAMP_MAX);
    Range.check(Setting.WARM_UP, warmUp, Duration.ZERO, RAMP_MAX);
    Range.check(Setting.GRACE, grace, GRACE_MIN, GRACE_MAX);
  }

  /** The same, in the terms of the rule for load. */
  public Policy policy() {
    return Policy.of(strategy)
        .withBalanceOn(balanceOn)
        .withThresholds(nodeThreshold, segmentThreshold)
        .withConfidence(confidence)
        .withAddedLatencyMax(addedLatencyMax)
        .withBandwidth(moves.plannedBytesPerSecond());
  }

  /** How this node looks ahead. */
  public ForecasterSettings forecaster() {
    return new ForecasterSettings(forecastHorizon, forecastInterval);
  }
}
