package io.starling.node.command.argument;

/**
 * From what a client says about time to an absolute deadline. No sum or product here can overflow
 * unnoticed.
 */
public final class Deadlines {
  private static final long MILLIS_PER_SECOND = 1000;

  /** How a client says when a key expires. */
  public enum Form {
    /** Seconds from now. */
    EX(MILLIS_PER_SECOND, true),
    /** Milliseconds from now. */
    PX(1, true),
    /** Seconds since 1970. */
    EXAT(MILLIS_PER_SECOND, false),
    /** Milliseconds since 1970. */
    PXAT(1, false);

    private final long unitMillis;
    private final boolean relative;

    Form(long unitMillis, boolean relative) {
      this.unitMillis = unitMillis;
      this.relative = relative;
    }
  }

  private Deadlines() {}

  /**
   * The deadline that a value is stored with, as SET and GETEX say it: only a positive time is one.
   */
  public static long positive(Form form, byte[] time, long nowMillis, String command) {
    long amount = Integers.parse(time);
    if (amount <= 0) {
      throw invalid(command);
    }
    return of(form, amount, nowMillis, command);
  }

  /**
   * The deadline that EXPIRE and its kin say, which may lie in the past or before 1970.
   *
   * @param amount in the unit of {@code form}
   */
  public static long of(Form form, long amount, long nowMillis, String command) {
    try {
      long millis = Math.multiplyExact(amount, form.unitMillis);
      return form.relative ? Math.addExact(nowMillis, millis) : millis;
    } catch (ArithmeticException overflow) {
      throw invalid(command);
    }
  }

  /** The deadline of a hash field. A time of zero gives one that has passed. */
  public static long ofField(Form form, byte[] time, long nowMillis, String command) {
    long amount = Integers.parse(time);
    if (amount < 0) {
      throw invalid(command);
    }
    return Math.max(1, of(form, amount, nowMillis, command));
  }

  /** A deadline as a client would give it. */
  public static long in(Form form, long deadline, long nowMillis) {
    long millis = form.relative ? deadline - nowMillis : deadline;
    return form.unitMillis == 1 ? millis : seconds(millis);
  }

  /** Rounded half up, without overflow. */
  public static long seconds(long millis) {
    return millis / 1000 + (millis % 1000 >= 500 ? 1 : 0);
  }

  private static RefusedException invalid(String command) {
    return new RefusedException("invalid expire time in '" + command + "' command");
  }
}
