package io.starling.node.control.pace;

import java.time.Duration;

/**
 * What a node has measured since the previous sample, about a quarter of a second ago.
 *
 * @param copiedBytes sent and received
 * @param hasClients whether anybody would notice a delay
 * @param clientsWait whether requests queue at this node
 * @param cores what the process may use
 * @param idleCores the part of that which neither it nor another process used
 */
public record PaceSample(
    double seconds,
    double copiedBytes,
    boolean hasClients,
    boolean clientsWait,
    double cores,
    double idleCores,
    Delays delays) {

  /**
   * Delays in milliseconds.
   *
   * @param lag of the most delayed tick of any loop
   * @param sync the part of a mean journal sync that clients are taken to feel
   * @param heartbeat the longest round trip, which shows a congested link
   * @param majority the round trip that renews leases
   */
  public record Delays(double lag, double sync, double heartbeat, double majority) {
    /** A quorum seldom waits for the slowest peer. */
    private static final double HEARTBEAT_WEIGHT = 0.25;

    double total() {
      return lag + sync + HEARTBEAT_WEIGHT * heartbeat;
    }

    boolean endanger(Duration lease) {
      return lag > lease.toMillis() / 3.0 || majority > lease.toMillis() / 2.0;
    }
  }

  /** The weight of this sample in an exponential average with the given time constant. */
  double weight(double overSeconds) {
    return seconds / (seconds + overSeconds);
  }
}
