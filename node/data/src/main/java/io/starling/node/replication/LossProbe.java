package io.starling.node.replication;

import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * Distinguishes lost messages from delayed ones. Messages to a node arrive in order or not at all,
 * so once it answers a probe, nothing sent earlier is still in flight. TCP detects loss the same
 * way (RFC 8985). Retransmitting on a timer alone would add load to a slow link.
 */
final class LossProbe {
  private boolean asks;
  private long number;
  private long askedFirstNanos;
  private long askedLastNanos;

  private boolean hasAnswer;
  private long passedNanos;
  private long answeredAtNanos;

  /**
   * The number of the question that is to be sent now; empty if one has been a moment ago.
   *
   * @param askAgainNanos after which a question is repeated; it may be lost as well
   */
  OptionalLong ask(RandomGenerator random, long nowNanos, long askAgainNanos) {
    if (!asks) {
      asks = true;
      number = random.nextLong();
      askedFirstNanos = nowNanos;
    } else if (nowNanos - askedLastNanos < askAgainNanos) {
      return OptionalLong.empty();
    }
    askedLastNanos = nowNanos;
    return OptionalLong.of(number);
  }

  /** An answer has come, perhaps to another's question. It may be to the first of repeated ones. */
  void answered(PresenceReply told, long nowNanos) {
    if (asks && told.number() == number) {
      asks = false;
      hasAnswer = true;
      passedNanos = askedFirstNanos;
      answeredAtNanos = nowNanos;
    }
  }

  /** Whether what was sent at that time is known to have arrived, or to be lost. */
  boolean hasPassed(long sentAtNanos) {
    return hasAnswer && passedNanos - sentAtNanos > 0;
  }

  /** When the last answer came. */
  long answeredAtNanos() {
    return answeredAtNanos;
  }
}
