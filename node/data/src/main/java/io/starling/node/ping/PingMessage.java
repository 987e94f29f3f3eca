package io.starling.node.ping;

/** A ping or its answer. */
public sealed interface PingMessage {
  int UNKNOWN = -1;

  /**
   * Also tells the receiver how the sender experiences it. Times are {@link #UNKNOWN} at first.
   *
   * @param yourMillis the receiver's usual round trip
   * @param othersMillis that of the sender's other peers
   */
  record Ping(long sentNanos, Vitals vitals, int yourMillis, int othersMillis)
      implements PingMessage {}

  /** Whether a node uses its own clock. Release 0.4.0 does not say. */
  enum Trust {
    UNKNOWN,
    TRUSTED,
    DISTRUSTED
  }

  /**
   * @param sentNanos of the ping
   * @param wallMillis by the sender's own wall clock, never by the majority's
   * @param backed whether that clock agrees with a majority, not counting the receiver
   * @param errorMillis by how much that clock is ahead of the time that the sender uses
   */
  record Pong(long sentNanos, long wallMillis, boolean backed, Trust trust, long errorMillis)
      implements PingMessage {}
}
