package io.starling.chaos.harness.process;

import java.time.Duration;

/**
 * How one server's packets fare on their way to another.
 *
 * @param lost part of them that never arrives, 0 to 1
 * @param doubled part that arrives twice
 * @param overtaking part that does not wait for the delay, and so passes those before it
 * @param damaged part in which a bit of what TCP carries is flipped, with a checksum that is right:
 *     the receiver itself has to notice
 * @param delay of all others
 * @param jitter by how much longer the delay may be, each time anew
 * @param bytesPerSecond of the sender's line, which all its links with such a limit share; 0: as
 *     fast as the machine
 */
public record LinkCondition(
    double lost,
    double doubled,
    double overtaking,
    double damaged,
    Duration delay,
    Duration jitter,
    int bytesPerSecond) {
  /** Everything arrives at once. */
  public static final LinkCondition CLEAR =
      new LinkCondition(0, 0, 0, 0, Duration.ZERO, Duration.ZERO, 0);

  /** Nothing arrives. */
  public static final LinkCondition CUT = CLEAR.withLost(1);

  public LinkCondition withLost(double part) {
    return new LinkCondition(part, doubled, overtaking, damaged, delay, jitter, bytesPerSecond);
  }

  public LinkCondition withDoubled(double part) {
    return new LinkCondition(lost, part, overtaking, damaged, delay, jitter, bytesPerSecond);
  }

  public LinkCondition withOvertaking(double part) {
    return new LinkCondition(lost, doubled, part, damaged, delay, jitter, bytesPerSecond);
  }

  public LinkCondition withDamaged(double part) {
    return new LinkCondition(lost, doubled, overtaking, part, delay, jitter, bytesPerSecond);
  }

  /**
   * @param least that each packet waits
   * @param more that it may wait in addition
   */
  public LinkCondition withDelay(Duration least, Duration more) {
    return new LinkCondition(lost, doubled, overtaking, damaged, least, more, bytesPerSecond);
  }

  public LinkCondition withBytesPerSecond(int bytes) {
    return new LinkCondition(lost, doubled, overtaking, damaged, delay, jitter, bytes);
  }
}
