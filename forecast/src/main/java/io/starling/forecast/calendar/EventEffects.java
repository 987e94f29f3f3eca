package io.starling.forecast.calendar;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What each kind of event does to a load. It is taken out of the past before models learn from it,
 * and put into what they foresee: so every model knows of events. A step that an event covers in
 * part is changed in part.
 */
public final class EventEffects {
  /**
   * As if one event hour had been seen, with the effect that is remembered, or none: a single one
   * proves little.
   */
  private static final double DOUBT = 1;

  /** An event leaves at least a hundredth of a load: more cannot be told from a short one. */
  private static final double LOWEST = -0.99;

  private final List<KnownEvent> events;
  private final TreeMap<String, Double> effects = new TreeMap<>();
  private final TreeMap<String, SeenEffect> seen = new TreeMap<>();

  private EventEffects(List<KnownEvent> events) {
    this.events = events;
  }

  /**
   * Learns effects by comparing the load during events with that of the same hour a season before
   * and after.
   *
   * @param values on a logarithmic scale
   * @param startMillis when the step of the first one began
   * @param season the shortest season in steps; 0 if there is none
   */
  public static EventEffects of(
      List<KnownEvent> events, double[] values, long startMillis, long stepMillis, int season) {
    EventEffects effects = new EventEffects(List.copyOf(events));
    boolean[] eventful = new boolean[values.length];
    for (KnownEvent event : events) {
      Span span = Span.of(event, startMillis, stepMillis, values.length);
      Arrays.fill(eventful, span.from(), span.to(), true);
    }
    TreeMap<String, Sum> sums = new TreeMap<>();
    for (KnownEvent event : events) {
      Sum sum = sums.computeIfAbsent(event.kind(), kind -> new Sum(event.remembered()));
      Span span = Span.of(event, startMillis, stepMillis, values.length);
      for (int i = span.from(); i < span.to(); i++) {
        double share = share(event, startMillis + i * stepMillis, stepMillis);
        for (int other : new int[] {i - season, i + season}) {
          if (other >= 0 && other < values.length && !eventful[other]) {
            sum.compare(values[i] - values[other], share);
          }
        }
      }
      boolean isWhole =
          event.fromMillis() >= startMillis
              && event.toMillis() <= startMillis + values.length * stepMillis;
      if (isWhole && !event.isStrengthKnown()) {
        sum.lastMillis = Math.max(sum.lastMillis, event.toMillis());
      }
    }
    sums.forEach(effects::learn);
    return effects;
  }

  /** The effects that were learned, for another list of events. */
  public EventEffects withEvents(List<KnownEvent> current) {
    if (current.equals(events)) {
      return this;
    }
    EventEffects changed = unfitted(current);
    changed.effects.putAll(effects);
    return changed;
  }

  /** The effects that events declare or remember, without a load to learn from. */
  public static EventEffects unfitted(List<KnownEvent> events) {
    return of(events, new double[0], 0, 1, 0);
  }

  private void learn(String kind, Sum sum) {
    double effect = sum.differences / sum.weight;
    effects.put(kind, effect);
    if (sum.weight >= 2 * DOUBT && sum.lastMillis > Long.MIN_VALUE) {
      seen.put(kind, new SeenEffect(StrictMath.exp(effect), sum.lastMillis));
    }
  }

  /** How the load during events of one kind differs from that of other days. */
  private static final class Sum {
    private double differences;
    private double weight = DOUBT;
    private long lastMillis = Long.MIN_VALUE;

    Sum(double remembered) {
      differences = Double.isNaN(remembered) ? 0 : DOUBT * StrictMath.log(remembered);
    }

    /** The less of a step an event covers, the less the step tells of it. */
    void compare(double difference, double share) {
      double whole = Math.max(LOWEST, StrictMath.expm1(difference) / share);
      differences += share * share / 2 * StrictMath.log1p(whole);
      weight += share * share / 2;
    }
  }

  /** What could be seen of events whose strength nobody has said, by kind: for later years. */
  public SortedMap<String, SeenEffect> seen() {
    return Collections.unmodifiableSortedMap(seen);
  }

  /** The steps that an event touches, among so many. */
  private record Span(int from, int to) {
    static Span of(KnownEvent event, long startMillis, long stepMillis, int count) {
      long from = Math.floorDiv(event.fromMillis() - startMillis, stepMillis);
      long to = Math.ceilDiv(event.toMillis() - startMillis, stepMillis);
      return new Span(Math.clamp(from, 0, count), Math.clamp(to, 0, count));
    }
  }

  /** How much of a step an event covers. */
  private static double share(KnownEvent event, long fromMillis, long stepMillis) {
    long from = Math.max(event.fromMillis(), fromMillis);
    long to = Math.min(event.toMillis(), fromMillis + stepMillis);
    return Math.max(0, to - from) / (double) stepMillis;
  }

  /** Takes the effects out of values whose first step began then. */
  public void takeOut(double[] values, long startMillis, long stepMillis) {
    change(values, startMillis, stepMillis, -1);
  }

  /** Puts the effects into values whose first step begins then. */
  public void putIn(double[] values, long startMillis, long stepMillis) {
    change(values, startMillis, stepMillis, 1);
  }

  private void change(double[] values, long startMillis, long stepMillis, int sign) {
    for (KnownEvent event : events) {
      Span span = Span.of(event, startMillis, stepMillis, values.length);
      for (int i = span.from(); i < span.to(); i++) {
        values[i] += sign * StrictMath.log(factor(event, startMillis + i * stepMillis, stepMillis));
      }
    }
  }

  /** What events multiply the load by at a moment; 1 if there is none. */
  public double factorAt(long millis) {
    return factor(millis, 1);
  }

  /** The highest {@link #factorAt} after one moment, up to and including another. */
  public double highestFactor(long afterMillis, long untilMillis) {
    double highest = factorAt(afterMillis + 1);
    for (KnownEvent event : events) {
      for (long turn : new long[] {event.fromMillis(), event.toMillis()}) {
        if (turn > afterMillis && turn <= untilMillis) {
          highest = Math.max(highest, factorAt(turn));
        }
      }
    }
    return highest;
  }

  /** What events multiply the mean load of a step by. */
  public double factor(long fromMillis, long stepMillis) {
    double factor = 1;
    for (KnownEvent event : events) {
      factor *= factor(event, fromMillis, stepMillis);
    }
    return factor;
  }

  private double factor(KnownEvent event, long fromMillis, long stepMillis) {
    double whole =
        event.isStrengthKnown()
            ? event.factor()
            : StrictMath.exp(effects.getOrDefault(event.kind(), 0.0));
    return 1 + share(event, fromMillis, stepMillis) * (whole - 1);
  }
}
