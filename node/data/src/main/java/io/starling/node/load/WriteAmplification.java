package io.starling.node.load;

import java.time.Duration;

/**
 * Learns how many bytes reach the disk for each byte of keys and values that is written.
 *
 * <p>The kernel counts I/O by process, so one factor serves all segments. Disk reads are left out:
 * scrubbing and outbound copies cause them too, and they would not move with a segment.
 */
public final class WriteAmplification {
  /** Assumed without a measurement: each byte goes to the journal and to a segment file. */
  public static final int NOMINAL = 2;

  /** A 4 KiB page for a 16-byte entry. Anything beyond it is taken for background I/O. */
  private static final double MAX = 256;

  /** In bytes a second. Below it, background writes dominate the measured factor. */
  private static final double TELLING_PAYLOAD = 100_000;

  /** Pages are dirtied in bursts, so seconds would be too short. */
  private static final Smoothing WINDOW = new Smoothing(Duration.ofMinutes(2));

  private double payloadRate;
  private double diskRate;
  private boolean skip;

  WriteAmplification() {}

  /** Discards the current interval, because it has disk writes that demand does not explain. */
  void skipInterval() {
    skip = true;
  }

  /** Ends an interval with these mean rates, in bytes per second. */
  void learn(double payload, double disk, double seconds) {
    if (!skip && payload > 0) {
      double share = WINDOW.share(seconds, Double.MAX_VALUE);
      payloadRate = Smoothing.towards(payloadRate, payload, share);
      diskRate = Smoothing.towards(diskRate, Math.min(disk, MAX * payload), share);
    }
    skip = false;
  }

  /** The factor for writes that are yet to come. */
  double marginalFactor() {
    return payloadRate >= TELLING_PAYLOAD ? factor() : NOMINAL;
  }

  double factor() {
    return payloadRate > 0 ? diskRate / payloadRate : NOMINAL;
  }
}
