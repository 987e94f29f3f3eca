package io.starling.node.control.pace;

import java.time.Duration;

/**
 * The operator's bounds on the pace.
 *
 * @param floor bytes a second
 * @param ceiling bytes a second; it wins over the floor
 * @param repairGoal the time in which missing or endangered copies should be replaced
 */
public record PaceLimits(double floor, double ceiling, Duration repairGoal) {}
