package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Key groups, splits and merges. A prefix is written with C escapes.
 *
 * @param overLimit segments that are too much for one, and what follows
 * @param events the latest, newest first
 * @param encoded the layout, for tools that compute the segments of keys
 */
public record LayoutReport(
    int version,
    int segments,
    List<Group> groups,
    List<Task> tasks,
    List<OverLimit> overLimit,
    List<Event> events,
    String encoded) {
  /** The route, below {@code /api/}. */
  public static final String ROUTE = "cluster/layout";

  /** The envelope of a cluster route. */
  public record Answer(LayoutReport data) {}

  public static LayoutReport fetch(AdminClient client, @Nullable String secret) throws IOException {
    return Json.read(Answer.class, client.act(ROUTE, Map.of(), secret)).data();
  }

  /**
   * @param state forming, formed, removing, or partial if its removal was cancelled
   * @param firstSlot from which the home owns its keys
   * @param endSlot up to which it does, exclusive
   */
  public record Group(
      String prefix,
      String prefixHex,
      int home,
      boolean learned,
      String state,
      int firstSlot,
      int endSlot,
      String reason) {}

  /**
   * @param progress 0 to 1
   * @param obstacle why its latest step has failed; empty if it has not
   */
  public record Task(
      String what, List<Integer> segments, double progress, String reason, String obstacle) {
    public String text() {
      return what
          + ": "
          + (int) (100 * progress)
          + "%"
          + (obstacle.isEmpty() ? "" : ", waiting: " + obstacle)
          + ". "
          + reason;
    }
  }

  public record OverLimit(int segment, String reason) {
    public String text() {
      return "segment " + segment + ": " + reason;
    }
  }

  public record Event(long atMillis, String what, String reason) {}
}
