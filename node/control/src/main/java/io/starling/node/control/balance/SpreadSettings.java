package io.starling.node.control.balance;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How nodes that have next to nothing are filled.
 *
 * @param replicas members that each segment should have
 * @param warmUp in which a node that has joined or come back gets its primary roles, few first;
 *     zero: all at once
 * @param sharedPlans the cache that the nodes of a simulation share; null on a server
 */
public record SpreadSettings(int replicas, Duration warmUp, @Nullable FillPlans sharedPlans) {
  private static final Duration USUAL = Duration.ofSeconds(14);

  /** With the usual pace. */
  public static SpreadSettings of(int replicas) {
    return new SpreadSettings(replicas, USUAL);
  }

  public SpreadSettings(int replicas, Duration warmUp) {
    this(replicas, warmUp, null);
  }
}
