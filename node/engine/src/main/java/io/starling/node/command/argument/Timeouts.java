package io.starling.node.command.argument;

import java.util.function.LongConsumer;

/** The timeouts of blocking commands. */
public final class Timeouts {
  private Timeouts() {}

  /** Reads seconds with a fraction, and returns milliseconds, rounded up; 0 means no limit. */
  public static long parseSeconds(byte[] text, long nowMillis, LongConsumer work) {
    ExtendedFloat seconds;
    try {
      seconds = FloatText.parse(text, work);
    } catch (RefusedException malformed) {
      throw new RefusedException("timeout is not a float or out of range");
    }
    double millis =
        Math.ceil(1000 * Math.scalb(seconds.mantissa().doubleValue(), seconds.exponent()));
    if (millis < 0) {
      throw new RefusedException("timeout is negative");
    }
    if (millis > (double) (Long.MAX_VALUE - nowMillis)) {
      throw new RefusedException("timeout is out of range");
    }
    return (long) millis;
  }
}
