package io.starling.node.forwarding;

import java.time.Duration;

/**
 * Timeouts and limits for requests that an event loop cannot answer immediately.
 *
 * @param timeout how long a request may wait for its reply; failover takes less than a second
 * @param followerReadMax how long to wait for a follower read before asking the primary
 * @param waitingMax per-loop limit on waiting requests, and separately on forwarded ones; further
 *     requests are rejected
 * @param partBytes target size of each part of a long list sent to a peer; a list of up to three
 *     times this size is sent whole
 */
public record DispatcherSettings(
    Duration timeout, Duration followerReadMax, int waitingMax, int partBytes) {
  /**
   * 20,000 requests, and less than the two seconds after which Jedis, as it comes, takes a call for
   * lost: its users are to learn that nothing was applied, rather than that nobody knows. To a part
   * one more value can come, and it still fits into a message.
   */
  public static final DispatcherSettings DEFAULT =
      new DispatcherSettings(Duration.ofMillis(1_800), Duration.ofMillis(200), 20_000, 4 << 20);

  /**
   * How much longer the answer of a primary is awaited that is slow, but heard of. It will come,
   * and all that could be said in its place is that nobody knows.
   */
  Duration overtime() {
    return timeout;
  }

  /** How long a forwarded request may be on its way and still be awaited. */
  Duration longestWait() {
    return timeout.plus(overtime()).plus(OverloadTimeouts.EXTENSION_MAX);
  }

  /** How long later requests of a connection wait for one that a silent node may yet refuse. */
  Duration doubtMax() {
    return followerReadMax;
  }

  public DispatcherSettings {
    if (timeout.isNegative() || timeout.isZero() || waitingMax < 1 || partBytes < 1) {
      throw new IllegalArgumentException(
          "settings must be positive: timeout %s, %d waiting requests, part size %d bytes"
              .formatted(timeout, waitingMax, partBytes));
    }
  }
}
