package io.starling.node.ping;

/**
 * What a node reports about its wall clock.
 *
 * @param offsetMillis by how much a distrusted clock is ahead of the time in use, or a trusted one
 *     ahead of a peer that disagrees while there is no majority; 0 if nothing is wrong
 * @param trusted whether the node uses this clock
 */
public record ClockReport(long offsetMillis, boolean trusted) {
  public static final ClockReport AGREED = new ClockReport(0, true);

  /** Whether the node uses its clock although no majority agrees with it. */
  public boolean isDisputed() {
    return trusted && offsetMillis != 0;
  }
}
