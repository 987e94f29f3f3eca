package io.starling.node.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How values are written: the grammar of numbers, sizes, times and choices, and what to say if they
 * are not.
 */
public final class SettingText {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern BYTES = Pattern.compile("(\\d{1,12})(b|k|kb|m|mb|g|gb|t|tb)?");
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,4}(?:\\.\\d{1,3})?)%?");
  private static final double PERCENT_MAX = 1_000;
  private static final Pattern TIME = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

  private SettingText() {}

  static int count(String text) {
    if (!NUMBER.matcher(text).matches() || Long.parseLong(text) > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a number: write digits only, such as 3");
    }
    return Integer.parseInt(text);
  }

  /**
   * Bytes with the units of Redis: {@code 1k} is 1000 bytes, {@code 1kb} is 1024, case does not
   * matter.
   *
   * @throws IllegalArgumentException saying what is wrong
   */
  public static long bytes(String text) {
    Matcher matcher = BYTES.matcher(text.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a size: write a number and a unit, such as 512mb or 1gb");
    }
    String unit = matcher.group(2) == null ? "b" : matcher.group(2);
    try {
      return Math.multiplyExact(Long.parseLong(matcher.group(1)), bytesPer(unit));
    } catch (ArithmeticException overflow) {
      throw new IllegalArgumentException("'" + text + "' is too large", overflow);
    }
  }

  private static long bytesPer(String unit) {
    long base = unit.length() == 2 ? 1024 : 1000;
    return switch (unit.charAt(0)) {
      case 'k' -> base;
      case 'm' -> base * base;
      case 'g' -> base * base * base;
      case 't' -> base * base * base * base;
      default -> 1;
    };
  }

  /** A percentage such as {@code 80} or {@code 80%}, as a fraction. */
  static double percent(String text) {
    Matcher matcher = PERCENT.matcher(text);
    double percent = matcher.matches() ? Double.parseDouble(matcher.group(1)) : 0;
    if (percent <= 0 || percent > PERCENT_MAX) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid percentage: give one such as 80");
    }
    return percent / 100;
  }

  static Duration time(String text) {
    if (text.equals("0")) {
      return Duration.ZERO;
    }
    Matcher matcher = TIME.matcher(text.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' is not a duration: write a number and a unit, such as 600ms, 20s, 5m or 1h");
    }
    long amount = Long.parseLong(matcher.group(1));
    return switch (matcher.group(2)) {
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "m" -> Duration.ofMinutes(amount);
      default -> Duration.ofHours(amount);
    };
  }

  /** A constant of an enum, written in lower case with hyphens. */
  static <E extends Enum<E>> E choice(String text, Class<E> choices) {
    for (E choice : choices.getEnumConstants()) {
      if (written(choice).equals(text.toLowerCase(Locale.ROOT))) {
        return choice;
      }
    }
    String all =
        Arrays.stream(choices.getEnumConstants())
            .map(SettingText::written)
            .collect(Collectors.joining(", "));
    throw new IllegalArgumentException("'" + text + "' is not one of: " + all);
  }

  private static String written(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Reads an amount of CPU as Kubernetes writes it: {@code 2}, {@code 0.5} or {@code 500m}. */
  static int millicores(String text) {
    if (text.matches("\\d{1,7}m")) {
      return Integer.parseInt(text.substring(0, text.length() - 1));
    }
    if (text.matches("\\d{1,4}(\\.\\d{1,3})?")) {
      return (int) Math.round(1e3 * Double.parseDouble(text));
    }
    throw new IllegalArgumentException(
        "'"
            + text
            + "' is not an amount of CPU: write cores such as 0.5, or millicores such as 500m");
  }

  static boolean yesOrNo(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "yes" -> true;
      case "no" -> false;
      default -> throw new IllegalArgumentException("argument must be 'yes' or 'no'");
    };
  }
}
