package io.starling.node.control.balance;

import java.time.Duration;

/**
 * How nodes that have next to nothing are filled.
 *
 * @param replicas members that each segment should have
 * @param warmUp in which a node that has joined or come back gets its primary roles, few first;
 *     zero: all at once
 */
public record SpreadSettings(int replicas, Duration warmUp) {
  private static final Duration USUAL = Duration.ofSeconds(14);

  /** With the usual pace. */
  public static SpreadSettings of(int replicas) {
    return new SpreadSettings(replicas, USUAL);
  }
}
