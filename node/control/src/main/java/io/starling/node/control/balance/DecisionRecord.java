package io.starling.node.control.balance;

import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Urgency;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the rule for load made of each urgency in one decision, as {@link MovePlanner} noted it
 * while deciding. Every report of why load moves or stays is taken from here.
 */
public final class DecisionRecord {
  static final DecisionRecord NONE = suspended(Obstacle.NO_REPORTS.hold(), 0);

  /** The part of a line that fits 80 columns with an indent, if the rest does not. */
  private static final Pattern LONG_LINE = Pattern.compile("(?=.{79})(.{1,78}) ");

  private final List<Outcome> outcomes;
  private final @Nullable Hold suspension;
  private final long atMillis;

  /**
   * @param segments that the rule chose to move
   */
  record Outcome(Urgency urgency, List<Integer> segments, @Nullable Hold hold) {}

  private DecisionRecord(List<Outcome> outcomes, @Nullable Hold suspension, long atMillis) {
    this.outcomes = outcomes;
    this.suspension = suspension;
    this.atMillis = atMillis;
  }

  static DecisionRecord of(List<Ruling> rulings, long atMillis) {
    return new DecisionRecord(
        rulings.stream()
            .map(each -> new Outcome(each.urgency(), segments(each.chosen()), each.hold()))
            .toList(),
        null,
        atMillis);
  }

  private static List<Integer> segments(List<? extends Explanation<?>> chosen) {
    return chosen.stream().map(each -> each.move().segment()).toList();
  }

  /** Of a decision in which the rule was not asked. */
  static DecisionRecord suspended(Hold hold, long atMillis) {
    return new DecisionRecord(List.of(), hold, atMillis);
  }

  List<Outcome> outcomes() {
    return outcomes;
  }

  /** What held the highest urgency that had a cause; null if load moves, or nothing was held. */
  @Nullable Hold hold() {
    Hold found = suspension;
    for (Outcome outcome : outcomes) {
      Hold hold = outcome.hold();
      if (!outcome.segments().isEmpty()) {
        return null;
      }
      if (found == null && hold != null && hold.cause() != Obstacle.OVERLOAD_FIRST) {
        found = hold;
      }
    }
    return found;
  }

  /** Why no load moves, as a clause; empty if some does, or if there is no cause. */
  public String standstill() {
    Hold hold = hold();
    return hold == null ? "" : hold.textAt(atMillis);
  }

  /** A line for each urgency, and a second one for what held it. */
  public String text() {
    String text =
        suspension != null
            ? "No balancing move starts now: " + suspension.text() + ".\n"
            : outcomes.stream().map(this::line).collect(Collectors.joining());
    return LONG_LINE.matcher(text).replaceAll("$1\n  ");
  }

  private String line(Outcome outcome) {
    String name = String.format(Locale.ROOT, "%-12s ", outcome.urgency().label());
    Hold hold = outcome.hold();
    if (hold != null) {
      return name + "held [" + hold.label() + "]\n  " + hold.textAt(atMillis) + "\n";
    }
    return outcome.segments().isEmpty()
        ? name + "no cause\n"
        : name + "moves segments " + outcome.segments() + "\n";
  }
}
