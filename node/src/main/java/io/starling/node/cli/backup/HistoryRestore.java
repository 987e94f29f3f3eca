package io.starling.node.cli.backup;

import io.starling.node.command.reply.Reply;
import io.starling.node.events.EventTarget;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.node.history.SavedHistory;
import io.starling.node.importing.TargetCluster;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events and load history of a backup to a cluster. They only improve forecasts, so a
 * failure is a warning, and the restore of the data goes on.
 */
final class HistoryRestore implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int WARNINGS_MAX = 10;

  private final Endpoint endpoint;
  private final HistoryInventory saved;
  private final int segmentCount;
  private final HistoryDivision division;
  private final Consumer<String> warnings;
  private final Set<String> reasons = new HashSet<>();
  private @Nullable RespClient client;
  private boolean unreachable;

  private long events;
  private long segments;
  private long failures;

  HistoryRestore(Endpoint endpoint, HistoryInventory saved, Consumer<String> warnings)
      throws IOException {
    this.endpoint = endpoint;
    this.saved = saved;
    SegmentLayout layout = TargetCluster.layout(endpoint);
    this.segmentCount = layout.segmentCount();
    this.division = new HistoryDivision(saved.layout(), layout, this::sendSegment);
    this.warnings = warnings;
  }

  /** Takes any auxiliary field of a verified backup. */
  void add(String name, byte[] item) {
    if (!name.startsWith(SavedHistory.FIELD_PREFIX)) {
      return;
    }
    String subject = name.substring(SavedHistory.FIELD_PREFIX.length());
    switch (subject) {
      case SavedHistory.MISSING -> {}
      case SavedHistory.EVENTS -> addEvents(item);
      case SavedHistory.DEMAND -> send(subject, item, "the history of total demand");
      case SavedHistory.DIMENSION -> send(subject, item, "the history of a key dimension");
      default -> addSegment(SavedHistory.segmentOf(subject), item);
    }
  }

  private void addEvents(byte[] item) {
    long now = System.currentTimeMillis();
    long count = 0;
    for (PlannedEvent each : saved.events()) {
      if (!(each.target() instanceof EventTarget.Maintenance)) {
        count++;
      } else if (each.repetition() != Repetition.NONE || each.event().toMillis() > now) {
        warnings.accept(
            "Warning: not restored: the maintenance \""
                + each.event().kind()
                + "\", since it names a node.");
      }
    }
    if (count > 0 && send(SavedHistory.EVENTS, item, "announced events")) {
      events = count;
    }
  }

  private void addSegment(int segment, byte[] item) {
    if (segment < 0) {
      fail("a kind of history", "it is from a later release");
    } else {
      division.add(segment, item);
    }
  }

  /** Sends what is still held. */
  void finish() {
    division.finish();
  }

  private void sendSegment(byte[] history, int segment) {
    segments += send(Integer.toString(segment), history, "the load history of a segment") ? 1 : 0;
  }

  private boolean send(String subject, byte[] item, String what) {
    if (unreachable) {
      failures++;
      return false;
    }
    try {
      if (client == null) {
        client = RespClient.connect(endpoint, TIMEOUT);
      }
      List<byte[]> command = RespClient.words("LOADHISTORY", subject);
      command.add(item);
      client.send(command);
      client.flush();
      if (!(client.read() instanceof Reply.Failure failure)) {
        return true;
      }
      fail(
          what,
          failure.line().startsWith("ERR unknown command")
              ? "the node runs an earlier release"
              : failure.line());
    } catch (IOException e) {
      unreachable = true;
      fail(what + ", and all further history", Report.reason(e));
    }
    return false;
  }

  private void fail(String what, String reason) {
    failures++;
    if (reasons.size() < WARNINGS_MAX && reasons.add(what + reason)) {
      warnings.accept("Warning: not restored: " + what + ": " + reason);
    }
  }

  void describe(Report report) {
    report.add("restoredEvents", "events restored", events);
    report.add("restoredHistories", "histories restored", segments);
    report.add("failedHistories", "histories failed", failures);
    if (segments > 0 && segmentCount != saved.layout().segmentCount()) {
      warnings.accept(
          "The backup has %d segments and the cluster %d, so each segment's load history was %s."
              .formatted(
                  saved.layout().segmentCount(),
                  segmentCount,
                  segmentCount < saved.layout().segmentCount()
                      ? "added to its neighbours'"
                      : "divided evenly"));
    }
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
  }
}
