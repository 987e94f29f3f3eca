package io.starling.node.settings;

import io.starling.gossip.status.LoadReport;
import java.time.Duration;

/**
 * How the process runs and ends.
 *
 * @param loops event loops
 * @param cpuRequestMillis thousandths of a core that are reserved for the process; 0 if unknown
 * @param metricsSegments segments in each per-segment metric, at most
 * @param ioUring whether the loops use io_uring
 * @param stopTimeout time to hand primaries over and write buffers back, before stopping anyway
 * @param keepsDrain whether a drain goes on after a restart
 */
public record ProcessSettings(
    int loops,
    int cpuRequestMillis,
    int metricsSegments,
    IoUringUse ioUring,
    Duration stopTimeout,
    boolean keepsDrain) {

  private static final int METRICS_SEGMENTS_MAX = 1024;
  private static final Duration STOP_TIMEOUT_MIN = Duration.ofSeconds(1);
  private static final Duration STOP_TIMEOUT_MAX = Duration.ofHours(1);

  public ProcessSettings {
    Range.check(Setting.LOOPS, loops, 1, LoadReport.LOOPS_MAX);
    Range.check(Setting.METRICS_SEGMENTS, metricsSegments, 0, METRICS_SEGMENTS_MAX);
    Range.check(Setting.STOP_TIMEOUT, stopTimeout, STOP_TIMEOUT_MIN, STOP_TIMEOUT_MAX);
  }

  /** One loop for two cores. A pod without a CPU limit sees all processors of its machine. */
  static int defaultLoops(int processors, int cpuRequestMillis) {
    int cores = cpuRequestMillis == 0 ? processors : Math.min(processors, cpuRequestMillis / 1000);
    return Math.clamp(cores / 2, 1, LoadReport.LOOPS_MAX);
  }

  /** The part of these cores that the process can rely on. */
  public double withinRequest(double cores) {
    return cpuRequestMillis == 0 ? cores : Math.min(cores, cpuRequestMillis / 1e3);
  }

  /** Whether event loops use io_uring. */
  public enum IoUringUse {
    /** Where the system has it and allows it. */
    AUTO,
    /** They use epoll, or what the system has in its place. */
    NEVER
  }
}
