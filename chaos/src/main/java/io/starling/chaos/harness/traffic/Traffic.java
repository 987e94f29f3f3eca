package io.starling.chaos.harness.traffic;

import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToIntFunction;

/**
 * A mix of requests.
 *
 * @param perSecond the request rate, by the seconds since the open loop started
 * @param writeShare 0 to 1
 * @param keys draws an index of the {@link VersionedKeys}
 */
public record Traffic(
    DoubleUnaryOperator perSecond, double writeShare, ToIntFunction<SplittableRandom> keys) {
  /** A constant rate, the same for each of that many keys. */
  public static Traffic even(double perSecond, double writeShare, int keyCount) {
    return new Traffic(second -> perSecond, writeShare, random -> random.nextInt(keyCount));
  }

  /** A load that soon gets the request path compiled. A write counts as five reads. */
  public static Traffic warmUp(double writeShare, int keyCount) {
    return even(90_000 / (1 + 4 * writeShare), writeShare, keyCount);
  }

  Request draw(SplittableRandom random, long dueNanos) {
    return new Request(keys.applyAsInt(random), random.nextDouble() < writeShare, dueNanos);
  }
}
