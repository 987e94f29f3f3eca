package io.starling.node.actions.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recorded and forecast command rate of some segments. Curves of one window and end can be
 * added.
 *
 * @param values one per step shown, null where nothing was recorded; empty if there is no history
 * @param expected one per step ahead, like {@code low} and {@code high}; empty if there is no
 *     history
 * @param incomplete the number of segments whose history has a gap in the steps shown
 */
record LoadCurve(
    List<@Nullable Double> values,
    List<Double> expected,
    List<Double> low,
    List<Double> high,
    List<Period> events,
    int incomplete) {
  static final LoadCurve EMPTY =
      new LoadCurve(List.of(), List.of(), List.of(), List.of(), List.of(), 0);

  /** The probability of the forecast interval. */
  static final double LEVEL = 0.9;

  /** The time of an announced event. Its name needs the secret and is left out. */
  public record Period(long fromMillis, long toMillis) {}

  /** Adding the bounds assumes that the errors coincide, so the interval errs on the wide side. */
  LoadCurve plus(LoadCurve other) {
    if (values.isEmpty() || other.values.isEmpty()) {
      return values.isEmpty() ? other : this;
    }
    List<@Nullable Double> total = new ArrayList<>(values);
    for (int i = 0; i < total.size(); i++) {
      Double addend = other.values.get(i);
      if (addend != null) {
        total.set(i, Rates.rounded(addend + Objects.requireNonNullElse(values.get(i), 0.0)));
      }
    }
    return new LoadCurve(
        total,
        sum(expected, other.expected),
        sum(low, other.low),
        sum(high, other.high),
        Stream.concat(events.stream(), other.events.stream()).distinct().toList(),
        incomplete + other.incomplete);
  }

  private static List<Double> sum(List<Double> one, List<Double> other) {
    return IntStream.range(0, one.size())
        .mapToObj(i -> Rates.rounded(one.get(i) + other.get(i)))
        .toList();
  }
}
