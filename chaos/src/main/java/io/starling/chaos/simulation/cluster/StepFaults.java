package io.starling.chaos.simulation.cluster;

import io.starling.node.transaction.proto.TransactionProto.Step;
import org.jspecify.annotations.Nullable;

/**
 * Ties faults to the steps of transactions. A commit takes milliseconds, so faults at random times
 * would rarely fall into one.
 */
public final class StepFaults {
  /** Sees each step before it is sent. It may schedule faults, but must not cause one at once. */
  @FunctionalInterface
  public interface Trigger {
    /** How long the step is held up. */
    long delayNanos(Machine sender, int segment, Step step);
  }

  private @Nullable Trigger trigger;

  public void start(Trigger next) {
    trigger = next;
  }

  public void stop() {
    trigger = null;
  }

  boolean areOver() {
    return trigger == null;
  }

  long delayNanos(Machine sender, int segment, Step step) {
    return trigger == null ? 0 : trigger.delayNanos(sender, segment, step);
  }
}
