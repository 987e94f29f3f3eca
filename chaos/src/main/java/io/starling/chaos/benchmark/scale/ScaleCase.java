package io.starling.chaos.benchmark.scale;

import io.starling.storage.id.HashSlot;
import java.util.Locale;

/** The size of one measured cluster. */
public record ScaleCase(int keys, int segments) {
  private static final int KEYS_MIN = 10_000;
  private static final int SEGMENTS_MIN = 16;

  public ScaleCase {
    if (keys < KEYS_MIN) {
      throw new IllegalArgumentException(
          "--scale: at least " + KEYS_MIN + " keys are needed, not " + keys);
    }
    if (Integer.bitCount(segments) != 1 || segments < SEGMENTS_MIN || segments > HashSlot.COUNT) {
      throw new IllegalArgumentException(
          "--scale: segments must be a power of two from %d to %d, not %d"
              .formatted(SEGMENTS_MIN, HashSlot.COUNT, segments));
    }
  }

  /** Reads {@code KEYS:SEGMENTS}. */
  public static ScaleCase parse(String text) {
    if (!text.matches("\\d{1,9}:\\d{1,9}")) {
      throw new IllegalArgumentException(
          "--scale: expected KEYS:SEGMENTS, such as 1000000:256, not " + text);
    }
    String[] numbers = text.split(":", -1);
    return new ScaleCase(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%,d keys, %,d segments", keys, segments);
  }
}
