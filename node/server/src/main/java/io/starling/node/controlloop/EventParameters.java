package io.starling.node.controlloop;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.events.EventTarget;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.node.load.RequestRate;
import io.starling.storage.id.HashSlot;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Reads an event from the parameters of an admin action. */
public final class EventParameters {
  private EventParameters() {}

  /**
   * The event, as announced now. One with a rate and no factor leaves the present load as it is.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static PlannedEvent parse(
      Map<String, String> parameters,
      Function<Map<String, String>, EventTarget> targetParser,
      long nowMillis) {
    EventTarget target;
    RequestRate rate;
    try {
      target = targetParser.apply(parameters);
      rate = rate(parameters);
      PlannedEvent.checkRate(rate, target);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException("invalid event: " + invalid.getMessage(), invalid);
    }
    try {
      String factor = parameters.get("factor");
      double unnamed = rate.isNone() ? KnownEvent.UNKNOWN : 1;
      return new PlannedEvent(
          new KnownEvent(
              parameters.getOrDefault("name", ""),
              Long.parseLong(parameters.getOrDefault("from", "")),
              Long.parseLong(parameters.getOrDefault("to", "")),
              factor == null ? unnamed : Double.parseDouble(factor)),
          Repetition.valueOf(parameters.getOrDefault("repeat", "none").toUpperCase(Locale.ROOT)),
          target,
          /* removed= */ false,
          nowMillis,
          /* seen= */ null,
          rate);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(
          "invalid event (expected name, and from and to in Unix milliseconds): "
              + malformed.getMessage(),
          malformed);
    }
  }

  /** The target of {@code event-add}. */
  public static Slots slots(Map<String, String> parameters) {
    if (parameters.containsKey("dimension")) {
      throw new IllegalArgumentException("use dimension-event-add for a dimension");
    }
    if (parameters.containsKey("node")) {
      throw new IllegalArgumentException("use maintenance-add for a node");
    }
    return new Slots(
        Integer.parseInt(parameters.getOrDefault("first-slot", "0")),
        Integer.parseInt(
            parameters.getOrDefault("last-slot", Integer.toString(HashSlot.COUNT - 1))));
  }

  private static RequestRate rate(Map<String, String> parameters) {
    RequestRate rate = new RequestRate(number(parameters, "reads"), number(parameters, "writes"));
    if (rate.isNone() && (parameters.containsKey("reads") || parameters.containsKey("writes"))) {
      throw new IllegalArgumentException("reads or writes must be above 0");
    }
    return rate;
  }

  private static double number(Map<String, String> parameters, String name) {
    String text = parameters.getOrDefault(name, "0");
    try {
      // Adding 0 turns -0 into 0.
      return Double.parseDouble(text) + 0.0;
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(name + " must be a number, not '" + text + "'", malformed);
    }
  }
}
