package io.starling.node.table;

import io.starling.node.table.TableHints.DateOrder;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A date with an optional time of day and zone.
 *
 * @param days the day under each order of fields that gives a valid date; never empty
 * @param zone null if the text names none
 */
record DateText(Map<DateOrder, LocalDate> days, LocalTime time, @Nullable ZoneId zone) {
  private static final int LENGTH_MAX = 100;
  private static final int CENTURY_PIVOT = 69;
  private static final String WEEKDAY = "(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN)[A-Z]*,? +)?";
  private static final Pattern DATE =
      pattern(
          WEEKDAY
              + "(\\d{1,4}|[A-Z]{3,9})(?:ST|ND|RD|TH)?([-/. ]) ?(\\d{1,2}|[A-Z]{3,9})(?:ST|ND|RD|TH)?[-/., ] ?(\\d{4}|\\d{1,2})(?:(?:,? +(?:@ |AT )?|[T:_])(.+))?");
  private static final Pattern CLOCK =
      pattern(
          "(\\d{1,2})[:.](\\d\\d)(?:[:.](\\d\\d)(?:[.,](\\d{1,9}))?)? ?(?:([AP])\\.?M\\.?)? ?(Z|UTC|GMT)?([-+]\\d\\d?(?::?\\d\\d){0,2})?(?:\\[.+]| \\(.+\\)|(?<=[-+]\\d{4}) [A-Z]{3,5})?");
  private static final Pattern COMPACT =
      pattern("((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)[T _]?(\\d\\d)(\\d\\d)(\\d\\d)?(Z|[-+]\\d{4})?");
  private static final Pattern YEAR_LAST =
      pattern(WEEKDAY + "([A-Z]{3} +\\d{1,2}) (\\d\\d:.+) (\\d{4})");

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  /** Whether the cell is a time of day without a date. */
  static boolean isClock(String cell) {
    return cell.contains(":")
        && CLOCK.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC)).matches();
  }

  /** Null if the cell is not a valid date. */
  static @Nullable DateText parse(String cell) {
    if (cell.length() > LENGTH_MAX) {
      return null;
    }
    String text = Normalizer.normalize(cell, Normalizer.Form.NFKC);
    Matcher date = DATE.matcher(text);
    DateText usual = date.matches() ? of(date) : null;
    return usual == null && date.reset(rearranged(text)).matches() ? of(date) : usual;
  }

  /** Rewrites ISO 8601's basic format, the output of date(1), and the brackets of web logs. */
  private static String rearranged(String text) {
    Matcher compact = COMPACT.matcher(text);
    if (compact.matches()) {
      return compact.replaceFirst(
          compact.group(6) == null ? "$1-$2-$3 $4:$5$7" : "$1-$2-$3 $4:$5:$6$7");
    }
    Matcher yearLast = YEAR_LAST.matcher(text);
    if (yearLast.matches()) {
      return yearLast.replaceFirst("$1 $3 $2");
    }
    return text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
  }

  private static @Nullable DateText of(Matcher date) {
    Map<DateOrder, LocalDate> days =
        days(date.group(1), date.group(3), date.group(4), date.group(2).equals("."));
    Matcher clock = CLOCK.matcher(Objects.requireNonNullElse(date.group(5), "0:00"));
    if (days.isEmpty() || !clock.matches()) {
      return null;
    }
    try {
      ZoneId named = clock.group(6) == null ? null : ZoneOffset.UTC;
      return new DateText(
          days, time(clock), clock.group(7) == null ? named : ZoneOffset.of(clock.group(7)));
    } catch (DateTimeException outOfRange) {
      return null;
    }
  }

  private static Map<DateOrder, LocalDate> days(
      String first, String second, String third, boolean dotted) {
    Map<DateOrder, LocalDate> days = new EnumMap<>(DateOrder.class);
    boolean numeric = NumberText.isInteger(first) && NumberText.isInteger(second);
    if (numeric && first.length() <= 2 && !dotted) {
      day(third, second, first).ifPresent(day -> days.put(DateOrder.DMY, day));
      day(third, first, second).ifPresent(day -> days.put(DateOrder.MDY, day));
      day(first, second, third).ifPresent(day -> days.put(DateOrder.YMD, day));
      return days;
    }
    // The spelling itself fixes the order, so it agrees with any order of the column.
    Optional<LocalDate> fixed =
        !NumberText.isInteger(first)
            ? day(third, first, second)
            : first.length() == 4 ? day(first, second, third) : day(third, second, first);
    fixed.ifPresent(day -> EnumSet.allOf(DateOrder.class).forEach(order -> days.put(order, day)));
    return days;
  }

  private static Optional<LocalDate> day(String yearText, String monthText, String dayText) {
    int month = month(monthText);
    if (month < 1 || month > 12 || yearText.length() % 2 != 0 || !NumberText.isInteger(dayText)) {
      return Optional.empty();
    }
    int year = Integer.parseInt(yearText);
    if (yearText.length() == 2) {
      year += year < CENTURY_PIVOT ? 2000 : 1900;
    }
    int day = Integer.parseInt(dayText);
    return YearMonth.of(year, month).isValidDay(day)
        ? Optional.of(LocalDate.of(year, month, day))
        : Optional.empty();
  }

  private static int month(String text) {
    if (NumberText.isInteger(text)) {
      return Integer.parseInt(text);
    }
    return Arrays.stream(Month.values())
        .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
        .mapToInt(Month::getValue)
        .findFirst()
        .orElse(0);
  }

  private static LocalTime time(Matcher clock) {
    int hour = Integer.parseInt(clock.group(1));
    if (clock.group(5) != null) {
      if (hour > 12) {
        throw new DateTimeException("not an hour of a 12-hour clock");
      }
      hour = hour % 12 + (clock.group(5).equalsIgnoreCase("P") ? 12 : 0);
    }
    int second = clock.group(3) == null ? 0 : Integer.parseInt(clock.group(3));
    int nanos =
        clock.group(4) == null
            ? 0
            : Integer.parseInt((clock.group(4) + "00000000").substring(0, 9));
    return LocalTime.of(hour, Integer.parseInt(clock.group(2)), second, nanos);
  }

  /** Milliseconds since 1970 of this time of day on one of {@link #days}. */
  long millis(LocalDate day, ZoneId otherwise) {
    return day.atTime(time).atZone(zone == null ? otherwise : zone).toInstant().toEpochMilli();
  }
}
