package io.starling.node.settings;

import java.time.Duration;

/**
 * Settings of the scaling advice. They should be the same on every node.
 *
 * @param leadTime from ordering a node until it has joined; the advice adds the time to fill it
 * @param scaleInDelay how long a node must have been unneeded before the advice drops it
 */
public record ScalingSettings(Duration leadTime, Duration scaleInDelay) {
  public ScalingSettings {
    Range.check(Setting.SCALE_LEAD_TIME, leadTime, Duration.ofSeconds(1), Duration.ofDays(1));
    Range.check(Setting.SCALE_IN_DELAY, scaleInDelay, Duration.ZERO, Duration.ofDays(1));
  }
}
