package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.node.events.EventMessage;
import io.starling.node.events.PlannedEvent;
import io.starling.node.history.SavedHistory;
import io.starling.node.rdb.RdbException;
import io.starling.node.wire.EventCodec;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a backup holds of announced events and load history. */
final class HistoryInventory {
  private static final int MISSING_MAX = 16;

  private final List<String> missing = new ArrayList<>();
  private List<PlannedEvent> events = List.of();
  private boolean any;
  private int segmentCount;
  private long segments;
  private @Nullable SegmentLayout layout;

  /**
   * Takes any auxiliary field.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  void add(String name, byte[] value) {
    if (name.equals("starling-segments")) {
      segmentCount = Integer.parseInt(new String(value, US_ASCII));
      RdbException.require(
          segmentCount >= 1 && segmentCount <= HashSlot.COUNT,
          "the number of segments is out of range");
    } else if (name.equals("starling-layout")) {
      layout = SegmentLayout.ofText(new String(value, US_ASCII));
    } else if (name.startsWith(SavedHistory.FIELD_PREFIX)) {
      any = true;
      addItem(name.substring(SavedHistory.FIELD_PREFIX.length()), value);
    }
  }

  private void addItem(String subject, byte[] item) {
    int segment = SavedHistory.segmentOf(subject);
    if (segment >= 0) {
      RdbException.require(
          segment < SegmentLayout.capacityFor(segmentCount), "a load history has no segment");
      long _ = HistoryCodec.merge(LoadHistory.ofSegment(), item, System.currentTimeMillis());
      segments++;
    } else if (subject.equals(SavedHistory.EVENTS)
        && EventCodec.decode(item) instanceof EventMessage.EventsReply saved) {
      events = saved.events();
    } else if (subject.equals(SavedHistory.MISSING) && missing.size() < MISSING_MAX) {
      missing.add(new String(item, UTF_8));
    }
  }

  /** False for a backup that a node of an earlier release has sent. */
  boolean isPresent() {
    return any;
  }

  /** Of the cluster that was backed up. */
  SegmentLayout layout() {
    return layout != null
        ? layout
        : new SegmentLayout(Integer.highestOneBit(Math.max(1, segmentCount)));
  }

  List<PlannedEvent> events() {
    return events;
  }

  /** Adds the counts to a report, and warns of what the backup lacks. */
  void describe(Report report, Consumer<String> warnings) {
    report.add("events", "events", (long) events.size());
    report.add("histories", "segment histories", segments);
    missing.forEach(what -> warnings.accept("Warning: the backup lacks " + what + "."));
  }
}
