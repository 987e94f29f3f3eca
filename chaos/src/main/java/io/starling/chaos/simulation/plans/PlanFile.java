package io.starling.chaos.simulation.plans;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A plan as it is written: an object with a list of moves. What else is in it, as in the output of
 * {@code starling plan --json}, is passed over.
 */
record PlanFile(List<Entry> moves) {
  private static final String EXAMPLE = "{\"moves\": [{\"segment\": 17, \"to\": \"3f2a9c01\"}]}";

  /**
   * A move as it is written.
   *
   * @param from a node's id or its first digits; empty for the primary
   * @param to the same; empty if the copy is to go nowhere
   * @param copy whether a copy moves, or the primary role alone; null if that follows from who has
   *     a copy
   * @param bytes of the copy; 0 if nobody has said
   */
  record Entry(int segment, String from, String to, @Nullable Boolean copy, long bytes) {}

  PlanFile {
    moves = List.copyOf(moves);
  }

  static PlanFile read(String json) throws CommandFailedException {
    Object moves;
    try {
      moves = Json.readMap(json).get("moves");
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      throw new CommandFailedException(
          "the plan must be a JSON object such as %s: %s".formatted(EXAMPLE, reason));
    }
    if (!(moves instanceof List<?> list)) {
      throw new CommandFailedException("the plan needs a list of moves, such as " + EXAMPLE);
    }
    List<Entry> entries = new ArrayList<>();
    for (Object each : list) {
      entries.add(entry(entries.size() + 1, each));
    }
    return new PlanFile(entries);
  }

  private static Entry entry(int number, Object written) throws CommandFailedException {
    if (written instanceof Map<?, ?> move
        && move.get("segment") instanceof Integer segment
        && isTextOrMissing(move.get("from"))
        && isTextOrMissing(move.get("to"))
        && (move.get("copy") == null || move.get("copy") instanceof Boolean)) {
      return new Entry(
          segment,
          text(move.get("from")),
          text(move.get("to")),
          (Boolean) move.get("copy"),
          move.get("bytes") instanceof Number bytes ? bytes.longValue() : 0);
    }
    throw new CommandFailedException(
        "move %d is %s: it needs a number as \"segment\" and a node's id as \"to\", as in %s"
            .formatted(number, written, EXAMPLE));
  }

  private static boolean isTextOrMissing(@Nullable Object value) {
    return value == null || value instanceof String;
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value.toString().strip();
  }
}
