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

  /** Just below the most that an event may have. */
  private static final double FACTOR_MAX = 999;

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
    return with(hot, hotKeys, keyCount);
  }

  /** The base load, and a further rate on some keys. */
  Traffic with(int further, int[] keys, int keyCount) {
    return new Traffic(
        second -> base + further,
        writePercent / 100.0,
        random ->
            random.nextInt(base + further) < further
                ? keys[random.nextInt(keys.length)]
                : random.nextInt(keyCount));
  }

  /** The base rate of that many slots. */
  double baseOf(int slots) {
    return (double) base * slots / HashSlot.COUNT;
  }

  /** By how much a hot spot of that many slots multiplies their load. */
  double factorOf(int slots) {
    return factorOf(slots, 0);
  }

  /** The same if they had a further rate before it. */
  double factorOf(int slots, int further) {
    return (baseOf(slots) + hot) / (baseOf(slots) + further);
  }

  /** The further rate that these slots need beforehand for an event to state their true factor. */
  int furtherForEvent(int slots) {
    return (int) Math.max(0, Math.ceil((baseOf(slots) + hot) / FACTOR_MAX - baseOf(slots)));
  }
}
