package io.starling.node.sketch;

/**
 * How many events on the next sample is taken: 1 to 32, without a pattern, so that a rhythm of the
 * events is not met (the generator of Knuth's MMIX). Costs nothing for the events in between.
 */
public final class SampleDistance {
  /** Events that a sample stands for. */
  public static final double MEAN = 16.5;

  private static final int BITS = 5;

  private long state;

  public int next() {
    state = state * 6364136223846793005L + 1442695040888963407L;
    return 1 + (int) (state >>> (Long.SIZE - BITS));
  }
}
