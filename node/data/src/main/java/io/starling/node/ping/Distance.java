package io.starling.node.ping;

import java.util.ArrayDeque;

/**
 * The round trip to a peer when nothing queues. It falls with the first quick answer. It rises only
 * when the quickest answers of ten seconds agree, which waits for a busy node seldom do.
 */
final class Distance {
  /** Any delay beyond this is taken for a fault. */
  static final int MILLIS_MAX = 300;

  private static final int SAMPLES = 20;
  private static final int SAMPLES_MIN = 5;

  private final ArrayDeque<Long> samples = new ArrayDeque<>();
  private int millis = PingMessage.UNKNOWN;

  void add(long roundTripMillis) {
    if (samples.size() == SAMPLES) {
      samples.removeFirst();
    }
    samples.addLast(roundTripMillis);
    long least = samples.stream().mapToLong(Long::longValue).min().orElseThrow();
    long alike = samples.stream().filter(sample -> sample <= least + 1 + least / 4).count();
    boolean overdue = millis == PingMessage.UNKNOWN && samples.size() == SAMPLES;
    if (least < millis || alike >= SAMPLES_MIN || overdue) {
      millis = (int) Math.min(least, MILLIS_MAX);
    }
  }

  /** {@link PingMessage#UNKNOWN} at first. */
  int millis() {
    return millis;
  }
}
