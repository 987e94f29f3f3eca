package io.starling.node.sketch;

import java.util.ArrayList;
import java.util.List;

/** An evenly thinned sample of what happens in a period. Belongs to one event loop. */
public final class Reservoir<T> {
  /** Longer keys are not sampled, which bounds the memory. */
  public static final int KEY_BYTES_MAX = 1_024;

  private final int capacity;
  private List<T> kept = new ArrayList<>();
  private int stride = 1;
  private long seen;

  /**
   * @param weight how many items each stands for
   */
  public record Sample<T>(List<T> items, int weight) {}

  /**
   * @param capacity an even number
   */
  public Reservoir(int capacity) {
    this.capacity = capacity;
  }

  /** Counts an item, and tells whether to {@link #add} it. */
  public boolean wantsNext() {
    return seen++ % stride == 0;
  }

  public void add(T item) {
    kept.add(item);
    if (kept.size() == capacity) {
      for (int i = 0; i < capacity / 2; i++) {
        kept.set(i, kept.get(2 * i));
      }
      kept.subList(capacity / 2, capacity).clear();
      stride *= 2;
    }
  }

  /** Ends the period. */
  public Sample<T> take() {
    Sample<T> sample = new Sample<>(kept, stride);
    kept = new ArrayList<>();
    stride = 1;
    seen = 0;
    return sample;
  }
}
