package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What each rule for load made of one decision, as {@link MovePlanner} noted it while deciding.
 * Every report of why load moves or stays is taken from here.
 */
public final class DecisionRecord {
  static final DecisionRecord NONE = suspended(Obstacle.NO_REPORTS.hold(), 0);

  /** The part of a line that fits 80 columns with an indent, if the rest does not. */
  private static final Pattern LONG_LINE = Pattern.compile("(?=.{79})(.{1,78}) ");

  /** The last resort ignores these, so its own hold tells why nothing moves. */
  private static final List<Enum<?>> NOT_FINAL =
      List.of(
          Obstacle.SETTLING,
          Standstill.SELF_DISTRUSTED,
          Standstill.BACKED_OFF,
          Standstill.NOT_YET_CERTAIN);

  private final List<Outcome> outcomes;
  private final @Nullable Hold suspension;
  private final long atMillis;

  /**
   * @param segments that the rule chose to move
   */
  record Outcome(LoadRule rule, List<Integer> segments, @Nullable Hold hold) {}

  private DecisionRecord(List<Outcome> outcomes, @Nullable Hold suspension, long atMillis) {
    this.outcomes = outcomes;
    this.suspension = suspension;
    this.atMillis = atMillis;
  }

  static DecisionRecord of(List<Ruling> rulings, long atMillis) {
    return new DecisionRecord(
        rulings.stream()
            .map(each -> new Outcome(each.rule(), segments(each.chosen()), each.hold()))
            .toList(),
        null,
        atMillis);
  }

  private static List<Integer> segments(List<? extends Explanation<?>> chosen) {
    return chosen.stream().map(each -> each.move().segment()).toList();
  }

  /** Of a decision in which no rule was asked. */
  static DecisionRecord suspended(Hold hold, long atMillis) {
    return new DecisionRecord(List.of(), hold, atMillis);
  }

  List<Outcome> outcomes() {
    return outcomes;
  }

  /** What held the most urgent rule that had a cause; null if load moves, or nothing was held. */
  @Nullable Hold hold() {
    Hold found = suspension;
    for (Outcome outcome : outcomes) {
      Hold hold = outcome.hold();
      if (!outcome.segments().isEmpty()) {
        return null;
      }
      if (hold != null
          && hold.cause() != Obstacle.OVERLOAD_FIRST
          && (found == null
              || (outcome.rule() == LoadRule.LAST_RESORT && NOT_FINAL.contains(found.cause())))) {
        found = hold;
      }
    }
    return found;
  }

  /** Why no load moves, as a clause; empty if some does, or if no rule has a cause. */
  public String standstill() {
    Hold hold = hold();
    return hold == null ? "" : hold.textAt(atMillis);
  }

  /** A line for each rule, and a second one for what held it. */
  public String text() {
    String text =
        suspension != null
            ? "No balancing move starts now: " + suspension.text() + ".\n"
            : outcomes.stream().map(this::line).collect(Collectors.joining());
    return LONG_LINE.matcher(text).replaceAll("$1\n  ");
  }

  private String line(Outcome outcome) {
    String name = String.format(Locale.ROOT, "%-12s ", outcome.rule().label());
    Hold hold = outcome.hold();
    if (hold != null) {
      return name + "held [" + hold.label() + "]\n  " + hold.textAt(atMillis) + "\n";
    }
    return outcome.segments().isEmpty()
        ? name + "no cause\n"
        : name + "moves segments " + outcome.segments() + "\n";
  }
}
