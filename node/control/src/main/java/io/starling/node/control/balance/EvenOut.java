package io.starling.node.control.balance;

import java.time.Duration;

/**
 * Times the passes that even out the copies after a fill. Primaries plan a fill while its moves are
 * under way, so a new node can end with more than its share. A pass is planned when nothing moves.
 */
final class EvenOut {
  /** Longer than it takes all nodes to learn of the last move. */
  private static final Duration STILL = Duration.ofSeconds(4);

  private static final int PASSES = 3;

  private int passesLeft;
  private long movedAtNanos;

  /** Copies move by count. */
  void filling(long nowNanos) {
    passesLeft = PASSES;
    movedAtNanos = nowNanos;
  }

  void moving(long nowNanos) {
    movedAtNanos = nowNanos;
  }

  /** Whether a pass is to be planned now, which uses it up. */
  boolean takePass(long nowNanos) {
    if (passesLeft == 0 || nowNanos - movedAtNanos < STILL.toNanos()) {
      return false;
    }
    passesLeft--;
    movedAtNanos = nowNanos;
    return true;
  }

  /** The copies are even, or load decides where they go. */
  void end() {
    passesLeft = 0;
  }

  boolean isPending() {
    return passesLeft > 0;
  }
}
