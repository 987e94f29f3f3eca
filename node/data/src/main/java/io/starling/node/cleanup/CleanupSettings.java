package io.starling.node.cleanup;

import java.time.Duration;

/**
 * How often a primary cleans up.
 *
 * @param sweepInterval the longest pause between two scans for expired keys
 * @param barrierInterval the pause between two barriers, unless the segment is crowded
 * @param tombstonesMax how many tombstones a segment may hold before it can count as crowded
 */
public record CleanupSettings(
    Duration sweepInterval, Duration barrierInterval, long tombstonesMax) {}
