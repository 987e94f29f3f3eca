package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The events that a node knows.
 *
 * @param events in the order of time
 */
public record EventsReport(List<EventReport> events) {

  public EventsReport {
    events = List.copyOf(events);
  }

  /**
   * An event.
   *
   * @param name events of a name have the same effect
   * @param fromMillis when it begins, in milliseconds since 1970
   * @param toMillis when it has ended
   * @param factor what it multiplies the load by; 0 if that is learned from earlier ones
   * @param seen what it did when it was last there; 0 if nobody has seen it
   * @param repeat how often it comes again: none, daily, weekly or yearly
   * @param firstSlot of those whose load changes
   * @param lastSlot of those whose load changes
   * @param dimension the value whose load changes, such as tenant=42; null for other events
   * @param node the id of the node under maintenance; null for other events
   * @param reads that it adds a second
   * @param writes that it adds a second
   */
  public record EventReport(
      String name,
      long fromMillis,
      long toMillis,
      double factor,
      double seen,
      String repeat,
      int firstSlot,
      int lastSlot,
      @Nullable String dimension,
      @Nullable String node,
      Double reads,
      Double writes) {
    /** Earlier releases send no rates. */
    public EventReport {
      reads = Objects.requireNonNullElse(reads, 0.0);
      writes = Objects.requireNonNullElse(writes, 0.0);
    }
  }

  /** As JSON. */
  public String toJson() {
    return Json.write(this);
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IOException if the text is no such report
   */
  public static EventsReport read(String json) throws IOException {
    return Json.read(EventsReport.class, json);
  }
}
