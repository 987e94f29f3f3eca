package io.starling.node.command;

import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Predicate;

/**
 * A pattern of bytes, as in KEYS and SCAN: {@code *}, {@code ?}, classes such as {@code [a-c]} and
 * {@code [^x]}, and {@code \} before a byte to take it as it is. Unlike in Redis, a run of stars
 * matches the empty text too.
 *
 * <p>Matching goes back to the last {@code *} only, so it takes at most {@code text x pattern}
 * steps and no stack, where Redis' recursion was exponential (CVE-2022-36021) or too deep
 * (CVE-2024-31228). Steps are counted over the life of an instance and end at {@link #STEPS_MAX}:
 * not even a client that chooses both the keys and the pattern can hold up a loop.
 *
 * <p>Thread rule: one thread at a time.
 */
public final class Glob {
  /** Steps that one instance takes before it refuses to go on: some tenths of a second. */
  static final long STEPS_MAX = 100_000_000;

  /** What it costs to try one of many patterns, even if it fails at once. */
  public static final int STEPS_PER_TRY = 4;

  /** Element: one byte, whichever. */
  static final int ANY = -1;

  /** Element: any number of bytes. */
  static final int MANY = -2;

  /** Elements from here on are classes: this plus the index of the class. */
  static final int CLASS = 256;

  private static final int NOWHERE = -1;

  private static final int STEPS_PER_UNIT = 32;

  private final int[] elements;
  private final BitSet[] classes;
  private final int textLengthMin;
  private long steps;
  private long stepsMax = STEPS_MAX;

  /**
   * A pattern of elements.
   *
   * @param elements each {@link #ANY}, {@link #MANY}, a class, or a byte from 0 to 255
   */
  Glob(int[] elements, BitSet[] classes) {
    this.elements = elements;
    this.classes = classes;
    this.textLengthMin = (int) Arrays.stream(elements).filter(one -> one != MANY).count();
  }

  private Glob(Glob original) {
    this.elements = original.elements;
    this.classes = original.classes;
    this.textLengthMin = original.textLengthMin;
  }

  /** The same pattern with its own count of steps. Any thread. */
  public Glob copy() {
    return new Glob(this);
  }

  /** Reads a pattern; every sequence of bytes is one. */
  public static Glob of(byte[] pattern) {
    return new GlobParser(pattern).parse();
  }

  /** A pattern that charges a request for its parsing and for every match. */
  public static Predicate<byte[]> chargedTo(SegmentView view, byte[] pattern) {
    Limits.checkPattern(pattern);
    view.charge(pattern.length);
    Glob glob = of(pattern);
    return text -> {
      long paid = glob.steps / STEPS_PER_UNIT;
      try {
        return glob.matches(text);
      } finally {
        view.charge(glob.steps / STEPS_PER_UNIT - paid);
      }
    };
  }

  /** Steps in the units of {@link SegmentView#charge}. */
  public static long unitsOf(long steps) {
    return steps / STEPS_PER_UNIT;
  }

  /** Starts counting steps anew, with another limit. */
  public void allowSteps(long limit) {
    steps = 0;
    stepsMax = limit;
  }

  public long steps() {
    return steps;
  }

  /**
   * Whether the pattern matches the whole text.
   *
   * @throws RefusedException if this instance has taken {@link #STEPS_MAX} steps
   */
  public boolean matches(byte[] text) {
    return text.length >= textLengthMin && walk(text);
  }

  /**
   * Tries the shortest run for each star; if what follows fails, only the last star gets longer.
   */
  private boolean walk(byte[] text) {
    int element = 0;
    int at = 0;
    int afterStar = NOWHERE;
    int starEnd = 0;
    while (at < text.length) {
      countStep();
      if (element < elements.length && elements[element] == MANY) {
        element++;
        afterStar = element;
        starEnd = at;
      } else if (element < elements.length && matchesOne(elements[element], text[at])) {
        element++;
        at++;
      } else if (afterStar != NOWHERE) {
        element = afterStar;
        starEnd++;
        at = starEnd;
      } else {
        return false;
      }
    }
    while (element < elements.length && elements[element] == MANY) {
      element++;
    }
    return element == elements.length;
  }

  private boolean matchesOne(int element, byte b) {
    int unsigned = b & 0xff;
    return element == unsigned
        || element == ANY
        || (element >= CLASS && classes[element - CLASS].get(unsigned));
  }

  private void countStep() {
    steps++;
    if (steps > stepsMax) {
      throw new RefusedException("the pattern takes more than " + stepsMax + " steps to match");
    }
  }
}
