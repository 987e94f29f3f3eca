package io.starling.node.control.forecast;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Work that could go on for ever, in a small part of one processor. It is done in short steps, and
 * each is measured.
 *
 * <p>Law: at no time more was spent than the part allows since the beginning, but for the last
 * step. What one step takes too much, later ones do without. What was not used is lost after a
 * while, so that nothing is made up for in one go.
 */
public final class ProcessorShare {
  private static final long SAVED_NANOS_MAX = 50_000_000;

  private final double part;
  private final LongSupplier processorNanos;
  private long lastNanos;
  private double allowedNanos;

  /**
   * @param part of one processor
   * @param processorNanos what the present thread has used so far
   */
  public ProcessorShare(double part, LongSupplier processorNanos, long nowNanos) {
    this.part = part;
    this.processorNanos = processorNanos;
    this.lastNanos = nowNanos;
  }

  /**
   * Goes on for as long as that is allowed now.
   *
   * @param step does a little; false if there is nothing to do
   */
  public void spend(long nowNanos, BooleanSupplier step) {
    allowedNanos = Math.min(SAVED_NANOS_MAX, allowedNanos + part * (nowNanos - lastNanos));
    lastNanos = nowNanos;
    long before = processorNanos.getAsLong();
    boolean goesOn = true;
    while (goesOn && allowedNanos > 0) {
      goesOn = step.getAsBoolean();
      long after = processorNanos.getAsLong();
      allowedNanos -= after - before;
      before = after;
    }
  }
}
