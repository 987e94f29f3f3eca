package io.starling.forecast.calendar;

/**
 * Something that changes the load while it lasts, in the past or to come.
 *
 * @param kind events of a kind have the same effect: what earlier ones did, the next one will do
 * @param fromMillis when it begins, in milliseconds since 1970 UTC
 * @param toMillis when it has ended
 * @param factor what it multiplies the load by, above 0; {@link #UNKNOWN} to learn it
 * @param remembered what earlier ones did that the load does not tell of any more; {@link #UNKNOWN}
 *     if nobody knows
 */
public record KnownEvent(
    String kind, long fromMillis, long toMillis, double factor, double remembered) {
  /** The strength of an event that earlier ones of its kind must tell. */
  public static final double UNKNOWN = Double.NaN;

  public KnownEvent {
    if (toMillis <= fromMillis) {
      throw new IllegalArgumentException("event " + kind + " must end after it begins");
    }
    if (!isPossible(factor) || !isPossible(remembered)) {
      throw new IllegalArgumentException(
          "invalid load factor for event %s: declared %s, learned %s"
              .formatted(kind, factor, remembered));
    }
  }

  /** One like no other before, as far as is remembered. */
  public KnownEvent(String kind, long fromMillis, long toMillis, double factor) {
    this(kind, fromMillis, toMillis, factor, UNKNOWN);
  }

  private static boolean isPossible(double factor) {
    return Double.isNaN(factor) || (factor > 0 && factor < Double.POSITIVE_INFINITY);
  }

  /** The same kind of event at another time. */
  public KnownEvent at(long beginMillis) {
    return new KnownEvent(
        kind, beginMillis, beginMillis + toMillis - fromMillis, factor, remembered);
  }

  /** The same with what earlier ones did. */
  public KnownEvent remembering(double effect) {
    return new KnownEvent(kind, fromMillis, toMillis, factor, effect);
  }

  /** Whether it goes on at this moment. */
  public boolean covers(long millis) {
    return fromMillis <= millis && millis < toMillis;
  }

  /** Whether somebody has said what it does. */
  public boolean isStrengthKnown() {
    return !Double.isNaN(factor);
  }
}
