package io.starling.node.control.health;

/** Tells a disk that gets worse from one of a slower kind, by this process's usual sync time. */
public final class DiskTrend {
  /** The usual time is the mean of about a day of seconds with a sync. */
  private static final int SAMPLES_MAX = 86_400;

  /** Fewer say too little: a slow disk is quick while it has little to write. */
  private static final int SAMPLES_MIN = 30;

  private double usualMillis;
  private int samples;

  /**
   * Call it once a second.
   *
   * @param syncMillis the longest sync of that second; 0 if there was none
   */
  public void observe(long syncMillis) {
    if (syncMillis > 0 && !isWorse(syncMillis)) {
      samples = Math.min(samples + 1, SAMPLES_MAX);
      usualMillis += (syncMillis - usualMillis) / samples;
    }
  }

  /** Whether syncs of this length are no property of the disk's kind. */
  public boolean isWorse(long syncMillis) {
    return syncMillis >= Symptoms.HUNG_MILLIS
        || (samples >= SAMPLES_MIN
            && syncMillis >= Math.max(Symptoms.SYNC_MILLIS, Symptoms.RATIO * usualMillis));
  }
}
