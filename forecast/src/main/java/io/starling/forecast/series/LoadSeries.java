package io.starling.forecast.series;

import java.util.Arrays;

/**
 * The latest samples of a load, one for each step of time, with gaps. Bounded: when it is full, the
 * oldest go.
 *
 * <p>Kept with the seven digits of a {@code float}: a node has some for each of its segments.
 */
public final class LoadSeries {
  /** What stands for a sample that was not taken. */
  public static final double GAP = Double.NaN;

  private static final int INITIAL = 64;

  private final long stepMillis;
  private final int capacity;
  private float[] samples = new float[INITIAL];
  private int from;
  private int to;
  private long endMillis;

  /**
   * @param startMillis when the first step begins, in milliseconds since 1970 UTC
   * @param stepMillis how long a step is, 1 or more
   * @param capacity how many samples are kept, 1 or more
   */
  public LoadSeries(long startMillis, long stepMillis, int capacity) {
    if (stepMillis < 1 || capacity < 1) {
      throw new IllegalArgumentException(
          "capacity and step must be positive: " + capacity + " samples, " + stepMillis + " ms");
    }
    this.endMillis = startMillis;
    this.stepMillis = stepMillis;
    this.capacity = capacity;
  }

  /**
   * Adds the sample of the next step.
   *
   * @param load 0 or more, or {@link #GAP}
   */
  public void add(double load) {
    if (load < 0 || load > Float.MAX_VALUE) {
      throw new IllegalArgumentException("load out of range: " + load);
    }
    if (to == samples.length) {
      makeRoom();
    }
    samples[to++] = (float) load;
    if (to - from > capacity) {
      from++;
    }
    endMillis += stepMillis;
  }

  /** Samples are moved to the front only when the array is used up: seldom, for each one added. */
  private void makeRoom() {
    int size = size();
    int length = Math.min(Math.max(INITIAL, 2 * size), capacity + capacity / 4 + 1);
    float[] target = length > samples.length ? new float[length] : samples;
    System.arraycopy(samples, from, target, 0, size);
    samples = target;
    from = 0;
    to = size;
  }

  /** How many samples there are, gaps included. */
  public int size() {
    return to - from;
  }

  /** The sample at an index from 0, the oldest, to {@link #size} - 1; {@link #GAP} if none. */
  public double get(int index) {
    return samples[from + index];
  }

  /** When the step of the oldest sample began, in milliseconds since 1970 UTC. */
  public long startMillis() {
    return endMillis - size() * stepMillis;
  }

  /** When the step after the last sample begins, in milliseconds since 1970 UTC. */
  public long endMillis() {
    return endMillis;
  }

  /** How long a step is. */
  public long stepMillis() {
    return stepMillis;
  }

  /** The samples from the oldest to the newest, gaps as {@link #GAP}. */
  public double[] toArray() {
    double[] all = new double[size()];
    Arrays.setAll(all, this::get);
    return all;
  }
}
