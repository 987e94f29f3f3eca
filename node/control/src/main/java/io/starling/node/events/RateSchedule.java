package io.starling.node.events;

import io.starling.node.load.RequestRate;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The reads and writes that events add to some keys over time. Overlapping periods add up. */
public record RateSchedule(List<Period> periods) {
  public static final RateSchedule NONE = new RateSchedule(List.of());

  /** Measured load is an average, and shows a rate for this long after its end. */
  private static final long MEASURED_MILLIS = 60_000;

  /** Reads and writes a second, between two times in Unix milliseconds. */
  public record Period(long fromMillis, long toMillis, double reads, double writes) {
    static final Comparator<Period> ORDER =
        Comparator.comparingLong(Period::fromMillis).thenComparingLong(Period::toMillis);

    Period plus(Period other) {
      return new Period(fromMillis, toMillis, reads + other.reads, writes + other.writes);
    }
  }

  public RateSchedule {
    periods = List.copyOf(periods);
  }

  /** The sum of two schedules. Periods with the same times become one. */
  public RateSchedule plus(RateSchedule other) {
    if (periods.isEmpty() || other.periods.isEmpty()) {
      return periods.isEmpty() ? other : this;
    }
    TreeMap<Period, Period> sums = new TreeMap<>(Period.ORDER);
    Stream.concat(periods.stream(), other.periods.stream())
        .forEach(period -> sums.merge(period, period, Period::plus));
    return new RateSchedule(List.copyOf(sums.values()));
  }

  /** The periods that overlap a time. */
  public RateSchedule within(long fromMillis, long untilMillis) {
    return new RateSchedule(
        periods.stream()
            .filter(period -> period.toMillis() > fromMillis && period.fromMillis() <= untilMillis)
            .toList());
  }

  /** The highest rate from one moment up to and including another. */
  public RequestRate highest(long fromMillis, long untilMillis) {
    RequestRate highest = at(fromMillis);
    for (Period period : periods) {
      if (period.fromMillis() > fromMillis && period.fromMillis() <= untilMillis) {
        highest = highest.max(at(period.fromMillis()));
      }
    }
    return highest;
  }

  /** The rate that is taken to be in the measured load, and must not be added to it again. */
  public RequestRate measured(long nowMillis) {
    return highest(nowMillis - MEASURED_MILLIS, nowMillis);
  }

  /** The mean commands a second in a step. */
  public double meanCommands(long fromMillis, long stepMillis) {
    double mean = 0;
    for (Period period : periods) {
      long from = Math.max(fromMillis, period.fromMillis());
      long to = Math.min(fromMillis + stepMillis, period.toMillis());
      mean += to > from ? (period.reads() + period.writes()) * (to - from) / stepMillis : 0;
    }
    return mean;
  }

  /** The commands a second of a step without the added ones. A gap (NaN) stays one. */
  public double takeOut(double commands, long fromMillis, long stepMillis) {
    return Math.max(0, commands - meanCommands(fromMillis, stepMillis));
  }

  private RequestRate at(long millis) {
    RequestRate rate = RequestRate.NONE;
    for (Period period : periods) {
      if (period.fromMillis() <= millis && millis < period.toMillis()) {
        rate = rate.plus(new RequestRate(period.reads(), period.writes()));
      }
    }
    return rate;
  }
}
