package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.Traffic;
import io.starling.storage.id.HashSlot;

/**
 * The request rates of one cluster, per second.
 *
 * @param capacity what the nodes of a hot spot can serve of it
 * @param base goes to all keys, at all times
 * @param hot is added on the keys of a hot spot
 */
public record HotSpotRates(int capacity, int base, int hot, int writePercent) {
  private static final double BASE_SHARE = 0.05;

  /** Writes to all keys are not batched: at the usual share they would take a third of a quota. */
  private static final double BASE_SHARE_OF_WRITES = 0.005;

  /**
   * @param overload the hot rate as a multiple of the capacity
   */
  static HotSpotRates of(int capacity, double overload, int writePercent) {
    return new HotSpotRates(
        capacity,
        (int) Math.ceil((writePercent > 50 ? BASE_SHARE_OF_WRITES : BASE_SHARE) * capacity),
        (int) Math.ceil(overload * capacity),
        writePercent);
  }

  Traffic quiet(int keyCount) {
    return Traffic.even(base, writePercent / 100.0, keyCount);
  }

  Traffic withHotSpot(int[] hotKeys, int keyCount) {
    return new Traffic(
        second -> base + hot,
        writePercent / 100.0,
        random ->
            random.nextInt(base + hot) < hot
                ? hotKeys[random.nextInt(hotKeys.length)]
                : random.nextInt(keyCount));
  }

  /** The base rate of that many slots. */
  double baseOf(int slots) {
    return (double) base * slots / HashSlot.COUNT;
  }

  /** By how much a hot spot of that many slots multiplies their load. */
  double factorOf(int slots) {
    return 1 + hot / baseOf(slots);
  }
}
