package io.starling.node.control.balance;

import io.starling.forecast.shed.Costs;
import io.starling.forecast.shed.Explanation;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The terms of the rule for load in words. */
public final class Terms {
  private Terms() {}

  /** All that spoke for a move and against it. */
  public static String of(Explanation<?> each) {
    String costs = costs(each.costs());
    return "source %s%%, target %s%%, gain %s, cost %s%s, minimum gain %s"
        .formatted(
            change(each.sourceBefore(), each.sourceAfter()),
            change(each.targetBefore(), each.targetAfter()),
            share(each.gain()),
            share(each.costs().total()),
            costs.isEmpty() ? "" : " (" + costs + ")",
            share(each.bar()));
  }

  /** The costs that are not nothing. */
  public static String costs(Costs costs) {
    return List.of(
            term("space", costs.room()),
            term("transfer", costs.transfer()),
            term("disruption", costs.disruption()),
            term("distance", costs.distance()),
            term("co-location", costs.coLocation()),
            term("recency", costs.recency()))
        .stream()
        .filter(term -> !term.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String term(String name, double value) {
    return value < 0.00005 ? "" : name + " " + share(value);
  }

  /** A utilisation before and after, in percent. */
  public static String change(double before, double after) {
    return String.format(Locale.ROOT, "%.1f>%.1f", 100 * before, 100 * after);
  }

  /** A gain, a cost or a bar. */
  public static String share(double value) {
    return String.format(Locale.ROOT, "%.4f", value);
  }
}
