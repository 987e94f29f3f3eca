package io.starling.node.settings;

import java.time.Duration;

/**
 * The bounds on the pace of moves, which can change while a node runs.
 *
 * @param bandwidth the most that the node copies, in bytes a second sent and received
 * @param bandwidthMin the least that it allows, unless {@code bandwidth} is lower
 * @param repairGoal the time in which missing or endangered copies should be replaced
 */
public record MoveSettings(long bandwidth, long bandwidthMin, Duration repairGoal) {
  private static final double PLANNED_MAX = 50e6;
  private static final long BANDWIDTH_MIN = 64L << 10;
  private static final long BANDWIDTH_MAX = 1L << 40;

  public MoveSettings {
    Range.check(Setting.MOVE_BANDWIDTH, bandwidth, BANDWIDTH_MIN, BANDWIDTH_MAX);
    Range.check(Setting.MOVE_BANDWIDTH_MIN, bandwidthMin, 0, BANDWIDTH_MAX);
    Range.check(Setting.REPAIR_GOAL, repairGoal, Duration.ofSeconds(1), Duration.ofDays(7));
  }

  /** The highest rate that plans assume while clients are served. */
  public double plannedBytesPerSecond() {
    return Math.min(PLANNED_MAX, (double) bandwidth);
  }

  public MoveSettings withBandwidth(String text) {
    return new MoveSettings(SettingText.bytes(text), bandwidthMin, repairGoal);
  }

  public MoveSettings withBandwidthMin(String text) {
    return new MoveSettings(bandwidth, SettingText.bytes(text), repairGoal);
  }

  public MoveSettings withRepairGoal(String text) {
    return new MoveSettings(bandwidth, bandwidthMin, SettingText.time(text));
  }
}
