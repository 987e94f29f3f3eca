package io.starling.node.controlloop;

import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveEvent.Begun;
import io.starling.node.control.migration.MoveEvent.Refused;
import io.starling.node.control.migration.MoveEvent.TurnedAway;
import io.starling.node.control.migration.MoveEvent.Undone;
import io.starling.node.control.migration.MoveView;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What becomes of moves in the log: each at DEBUG, and the sums for INFO. A node that joins
 * concerns hundreds of segments; an operator wants to read that as one thing.
 *
 * <p>Thread rule: the control thread.
 */
public final class MoveLog {
  private static final Logger LOG = LoggerFactory.getLogger(MoveLog.class);
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration PAUSE_WHEN_DONE = Duration.ofSeconds(1);
  private static final int EXAMPLES_MAX = 5;

  private final Map<String, Group> groups = new TreeMap<>();
  private boolean hasWritten;
  private long writtenNanos;

  /** Segments of which there is the same to say. */
  private static final class Group {
    private final StringBuilder examples = new StringBuilder();
    private int count;
    private long bytes;

    void add(MoveView move) {
      if (count++ < EXAMPLES_MAX) {
        examples.append(' ').append(move.segment());
      }
      bytes += move.wanted().bytes();
    }

    String line(String what) {
      return "%d segment(s), about %d KiB in total, %s:%s%s"
          .formatted(count, bytes >> 10, what, examples, count > EXAMPLES_MAX ? " ..." : "");
    }
  }

  public void note(MoveEvent event) {
    MoveView move = event.move();
    int segment = move.segment();
    String newcomers = names(move.newcomers());
    String cause = move.wanted().kind().name().toLowerCase(Locale.ROOT);
    switch (event) {
      case Begun begun -> {
        LOG.debug(
            "Segment {} started moving to {}, about {} bytes per replica ({}, attempt {})",
            segment,
            newcomers,
            move.wanted().bytes(),
            cause,
            move.attempt());
        add("started moving to %s (%s)".formatted(newcomers, cause), move);
      }
      case TurnedAway turned ->
          LOG.debug("Move of segment {} postponed: {}", segment, turned.why());
      case Arrived arrived -> {
        long millis = Duration.ofNanos(arrived.tookNanos()).toMillis();
        LOG.debug("Segment {} moved to {} in {} ms ({})", segment, newcomers, millis, cause);
        add("moved to %s (%s)".formatted(newcomers, cause), move);
      }
      case Undone undone ->
          add("stopped moving to %s (%s)".formatted(newcomers, undone.why()), move);
      case Refused refused ->
          add("could not be placed on %s (%s)".formatted(refused.by(), refused.why()), move);
    }
  }

  private void add(String what, MoveView move) {
    groups.computeIfAbsent(what, _ -> new Group()).add(move);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::toString).collect(Collectors.joining(" and "));
  }

  /**
   * The lines that are due, each once: some when moves begin, then a few every ten seconds, and the
   * last when all are done.
   */
  List<String> takeDue(boolean done, long nowNanos) {
    Duration pause = done ? PAUSE_WHEN_DONE : PAUSE;
    if (groups.isEmpty() || (hasWritten && nowNanos - writtenNanos < pause.toNanos())) {
      return List.of();
    }
    List<String> lines =
        groups.entrySet().stream().map(each -> each.getValue().line(each.getKey())).toList();
    groups.clear();
    hasWritten = true;
    writtenNanos = nowNanos;
    return lines;
  }
}
