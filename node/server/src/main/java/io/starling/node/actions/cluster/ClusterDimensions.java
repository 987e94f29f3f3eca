package io.starling.node.actions.cluster;

import io.starling.node.actions.cluster.ClusterCalls.Missing;
import io.starling.node.actions.cluster.ClusterCalls.Replies;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminQuery;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.DimensionService;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.dimensions.DimensionTracker;
import io.starling.node.dimensions.StepCounts;
import io.starling.node.dimensions.TrackedValues;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Connects the {@link DimensionService} to the other nodes and to the admin API. */
final class ClusterDimensions {
  private static final int LIMIT_DEFAULT = 10;
  private static final int AHEAD_SECONDS_DEFAULT = 900;
  private static final int AHEAD_SECONDS_MAX = 2 * 86_400;

  private final KeyPatterns patterns;
  private final DimensionService service;
  private final DimensionBackfill backfill;
  private final ClusterCalls calls;
  private final ReportCache cache;
  private volatile List<Missing> missing = List.of();

  private record ReportKey(List<String> dimensions, int limit, Duration ahead) {}

  private record CurveKey(DimensionValue value, HistoryWindow window) {}

  ClusterDimensions(NodeParts parts, ControlLoop loop, ClusterCalls calls, ReportCache cache) {
    this.patterns = parts.settings().keyPatterns();
    this.service = new DimensionService(parts, loop);
    this.backfill = new DimensionBackfill(parts.disk().nodeId(), service);
    this.calls = calls;
    this.cache = cache;
  }

  void start() {
    service.start(() ->
        calls
            .gather(calls.nodes(), PeerAction.DIMENSION_COUNTS, Map.of(), StepCounts.class)
            .thenApply(this::usable));
  }

  void stop() {
    service.stop();
  }

  private Map<NodeId, StepCounts> usable(Replies<StepCounts> replies) {
    List<Missing> absent = new ArrayList<>(replies.missing());
    Map<NodeId, StepCounts> usable = new TreeMap<>();
    replies
        .parts()
        .forEach((node, part) ->
            part.objection(patterns)
                .ifPresentOrElse(
                    reason -> absent.add(new Missing(node.toHex(), reason)),
                    () -> usable.put(node, part)));
    missing = absent;
    backfill.advance(calls, usable);
    return usable;
  }

  DimensionService service() {
    return service;
  }

  StepCounts localPart() {
    return service.lastStep();
  }

  AdminAction historyPages() {
    return backfill::page;
  }

  /** The routes. Values are parts of keys, so reading them needs the secret. */
  Map<String, AdminAction> actions() {
    return Map.of(
        "cluster/dimensions", new AdminQuery(/* needsSecret= */ true, this::readReport),
        "cluster/dimension-history", new AdminQuery(/* needsSecret= */ true, this::readCurve),
        "dimension-event-add", service.addEvent());
  }

  private Outcome readReport(Map<String, String> parameters) {
    String name = parameters.get("name");
    if (name != null) {
      patterns.requireDimension(name);
    }
    ReportKey key =
        new ReportKey(
            name == null ? patterns.dimensions() : List.of(name),
            number(parameters, "limit", LIMIT_DEFAULT, TrackedValues.VALUES_MAX),
            Duration.ofSeconds(
                number(parameters, "ahead-seconds", AHEAD_SECONDS_DEFAULT, AHEAD_SECONDS_MAX)));
    return read(key, tracker -> tracker.report(key.dimensions(), key.limit(), key.ahead()));
  }

  private static int number(Map<String, String> parameters, String name, int fallback, int max) {
    String text = parameters.getOrDefault(name, Integer.toString(fallback));
    int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
    if (number < 1 || number > max) {
      throw new IllegalArgumentException(name + " must be a whole number from 1 to " + max);
    }
    return number;
  }

  private Outcome readCurve(Map<String, String> parameters) {
    CurveKey key =
        new CurveKey(
            DimensionValue.parse(parameters.getOrDefault("dimension", "")),
            HistoryWindow.named(parameters.getOrDefault("step", "minute")));
    patterns.requireDimension(key.value().dimension());
    return read(key, tracker -> curve(tracker, key));
  }

  private static HistoryQuery.Report curve(DimensionTracker tracker, CurveKey key) {
    long endMillis = key.window().endMillis(System.currentTimeMillis());
    HistorySums sums = new HistorySums(key.window(), endMillis);
    tracker
        .values()
        .history(key.value())
        .ifPresent(history -> sums.add(history, tracker.schedule().eventsOf(key.value())));
    // One series, like that of a segment: a gap does not make a total too low.
    return new HistoryQuery(key.window(), null, /* segment= */ 0, /* capped= */ false)
        .merge(List.of(sums.toPart()), endMillis);
  }

  private Outcome read(Object key, Function<DimensionTracker, Object> report) {
    return cache.read(
        key, () -> service.withTracker(tracker -> Snapshot.of(report.apply(tracker), missing)));
  }
}
