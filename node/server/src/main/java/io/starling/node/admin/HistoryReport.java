package io.starling.node.admin;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.events.RateSchedule;
import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What load was, step by step.
 *
 * @param node that tells it, 32 hexadecimal digits
 * @param segment whose load it is; null: that of the node
 * @param startMillis when the first step began, in milliseconds since 1970
 * @param stepSeconds how long each is
 * @param network how much the network that this node trains counts when it foresees the segment
 * @param events that were announced for the segment, past ones too
 * @param rates the reads and writes a second that these add to the segment
 */
public record HistoryReport(
    String node,
    @Nullable Integer segment,
    long startMillis,
    int stepSeconds,
    List<Series> series,
    List<NetworkShare> network,
    List<Event> events,
    List<RateSchedule.Period> rates) {

  public HistoryReport {
    series = List.copyOf(series);
    network = List.copyOf(network);
    events = List.copyOf(Objects.requireNonNullElse(events, List.of())); // Older nodes tell none.
    rates = List.copyOf(Objects.requireNonNullElse(rates, List.of()));
  }

  /** A report without added rates. */
  public HistoryReport(
      String node,
      @Nullable Integer segment,
      long startMillis,
      int stepSeconds,
      List<Series> series,
      List<NetworkShare> network,
      List<Event> events) {
    this(node, segment, startMillis, stepSeconds, series, network, events, List.of());
  }

  /** A {@link KnownEvent} as JSON can hold it: what is unknown is 0. */
  public record Event(
      String name, long fromMillis, long toMillis, double factor, double remembered) {
    /** The same as it is told. */
    public static Event of(KnownEvent event) {
      return new Event(
          event.kind(),
          event.fromMillis(),
          event.toMillis(),
          told(event.factor()),
          told(event.remembered()));
    }

    /** The same as forecasts take it. */
    public KnownEvent known() {
      return new KnownEvent(name, fromMillis, toMillis, read(factor), read(remembered));
    }

    private static double told(double strength) {
      return Double.isNaN(strength) ? 0 : strength;
    }

    private static double read(double strength) {
      return strength == 0 ? KnownEvent.UNKNOWN : strength;
    }
  }

  /**
   * A part of a forecast.
   *
   * @param share of 1 for all models together
   */
  public record NetworkShare(int aheadSeconds, double share) {}

  /**
   * One quantity.
   *
   * @param name with its unit last
   * @param values the mean of each step; null where nothing was observed, or there was nothing to
   *     take a mean of
   */
  public record Series(String name, List<@Nullable Double> values) {}

  /** As JSON. */
  public String toJson() {
    return Json.write(this);
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IOException if the text is no such report
   */
  public static HistoryReport read(String json) throws IOException {
    return Json.read(HistoryReport.class, json);
  }
}
