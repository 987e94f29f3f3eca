package io.starling.node.actions.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A request for the history and forecast of the cluster, a node or a segment.
 *
 * @param primary the node whose segments are meant; null for all nodes
 * @param segment null for all those segments
 * @param capped whether there are more segments than a node keeps histories for
 */
record HistoryQuery(
    HistoryWindow window, @Nullable NodeId primary, @Nullable Integer segment, boolean capped) {
  /** The data of {@code /api/cluster/history}. */
  public record Report(
      String unit,
      int stepSeconds,
      long startMillis,
      List<@Nullable Double> values,
      @Nullable Ahead forecast,
      String note,
      List<LoadCurve.Period> events) {}

  /** The forecast, which starts where the values end. */
  public record Ahead(
      long startMillis,
      int stepSeconds,
      double level,
      List<Double> expected,
      List<Double> low,
      List<Double> high) {}

  static HistoryQuery parse(Map<String, String> parameters, Targets targets) {
    HistoryWindow window = HistoryWindow.named(parameters.getOrDefault("step", "minute"));
    String node = parameters.get("node");
    String segment = parameters.get("segment");
    boolean capped = targets.configurations().segmentCount() > LoadHistoryStore.SEGMENTS_MAX;
    if (segment == null) {
      return new HistoryQuery(window, node == null ? null : targets.node(node), null, capped);
    }
    if (node != null) {
      throw new IllegalArgumentException("give node or segment, not both");
    }
    Configuration known = targets.segment(segment);
    return new HistoryQuery(window, known.primary(), known.segment(), capped);
  }

  CompletableFuture<Snapshot> build(ClusterCalls calls, Executor forecaster) {
    long endMillis = window.endMillis(System.currentTimeMillis());
    Map<String, String> parameters =
        new TreeMap<>(Map.of("step", window.name(), "end", Long.toString(endMillis)));
    if (segment != null) {
      parameters.put("segment", segment.toString());
    }
    if (primary != null) {
      parameters.put("primary", primary.toHex());
    }
    Collection<NodeId> nodes =
        primary != null && window.followsPrimary() ? List.of(primary) : calls.nodes();
    return calls
        .gather(nodes, PeerAction.HISTORY, parameters, HistorySums.Part.class)
        .thenApplyAsync(
            replies -> Snapshot.of(merge(replies.parts().values(), endMillis), replies.missing()),
            forecaster);
  }

  Report merge(Collection<HistorySums.Part> parts, long endMillis) {
    HistorySums sums = new HistorySums(window, endMillis);
    parts.forEach(sums::add);
    LoadCurve total = sums.forecast();
    int unrecorded = (int) total.values().stream().takeWhile(Objects::isNull).count();
    List<@Nullable Double> values = total.values().subList(unrecorded, total.values().size());
    Ahead forecast =
        total.expected().isEmpty()
            ? null
            : new Ahead(
                endMillis,
                window.stepSeconds(),
                LoadCurve.LEVEL,
                total.expected(),
                total.low(),
                total.high());
    return new Report(
        "commands/s",
        window.stepSeconds(),
        endMillis - values.size() * window.stepMillis(),
        values,
        forecast,
        parts.isEmpty() ? "No node answered." : note(total),
        total.events());
  }

  private String note(LoadCurve total) {
    List<String> notes = new ArrayList<>();
    if (total.values().isEmpty()) {
      notes.add("No complete step with load has been recorded yet.");
    }
    if (total.incomplete() > 0 && segment == null) {
      notes.add(
          "The history of "
              + total.incomplete()
              + " of the segments has gaps, where the total may be too low.");
    }
    if (capped && (segment == null || total.values().isEmpty())) {
      notes.add(
          "A node keeps the history of at most "
              + LoadHistoryStore.SEGMENTS_MAX
              + " segments; others are left out.");
    }
    return String.join(" ", notes);
  }
}
