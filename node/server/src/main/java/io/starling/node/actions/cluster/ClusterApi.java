package io.starling.node.actions.cluster;

import io.starling.gossip.membership.Member;
import io.starling.node.actions.LayoutActions;
import io.starling.node.actions.LayoutReports;
import io.starling.node.actions.LocalUpgrade;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminQuery;
import io.starling.node.admin.LayoutReport;
import io.starling.node.admin.StatusSource;
import io.starling.node.admin.UpgradeReport;
import io.starling.node.control.Controller;
import io.starling.node.control.LoadMonitor;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.json.Json;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Wires the routes under {@code /api/cluster/} and this node's answers to the calls behind them.
 */
public final class ClusterApi {
  private static final Duration LIFETIME_MIN = Duration.ofMillis(1_500);

  /** Reports cost more with more segments, and are kept longer: 3.5 s with 16384. */
  private static final Duration LIFETIME_PER_SEGMENT = Duration.ofNanos(125_000);

  /** Less than the admin server allows for a read. */
  private static final Duration WAIT = Duration.ofMillis(1_800);

  private final Workers workers = new Workers();
  private final Map<String, AdminAction> local;
  private final Overview overview;
  private final SegmentMap segments;
  private final ClusterChains chains;
  private final ClusterDecisions decisions;
  private final LayoutReports layout;
  private final LocalHistory history;
  private final CallService service;
  private final ClusterCalls calls;
  private final Targets targets;
  private final ReportCache cache;
  private final ClusterDimensions dimensions;
  private final HistoryBackup historyBackup;
  private final LocalUpgrade localUpgrade;
  private final ClusterUpgrade upgrade;
  private final LoadMonitor load;
  private final EventAddAction eventAdd;

  /**
   * @param local this node's own admin actions, by name
   * @param usableCpuShare of a node, as the scaling advice assumes it
   */
  public ClusterApi(
      Member self,
      NodeParts parts,
      ControlLoop loop,
      StatusSource status,
      Map<String, AdminAction> local,
      HistoryBackup.Demand demand,
      DoubleSupplier usableCpuShare) {
    Controller controller = loop.controller();
    this.local = Map.copyOf(local);
    this.overview =
        new Overview(
            status,
            controller,
            Objects.requireNonNull(local.get("scale")),
            parts.settings().balance().policy().nodeThreshold());
    this.segments = new SegmentMap(self.nodeId(), controller, parts.loops().layouts());
    this.chains =
        new ClusterChains(
            () -> parts.loops().all().stream().map(each -> each.measure().chains()).toList(),
            parts.configurations());
    this.decisions = new ClusterDecisions(self.nodeId(), controller.balancer().log());
    this.history = new LocalHistory(self.nodeId(), controller, loop.thread());
    this.service = new CallService(self, parts.transport(), workers, this::handler);
    this.calls =
        new ClusterCalls(
            service::call,
            parts.membership()::members,
            () -> controller.placement().away().keySet(),
            workers.reports());
    this.targets = new Targets(calls, parts.configurations());
    this.cache =
        new ReportCache(
            LIFETIME_MIN.plus(
                LIFETIME_PER_SEGMENT.multipliedBy(parts.configurations().segmentCount())),
            WAIT,
            System::nanoTime);
    this.dimensions = new ClusterDimensions(parts, loop, calls, cache);
    this.historyBackup = new HistoryBackup(parts, loop, calls, dimensions.service(), demand);
    this.localUpgrade = new LocalUpgrade(parts);
    this.upgrade = new ClusterUpgrade(localUpgrade, calls);
    this.load = controller.load();
    this.eventAdd =
        new EventAddAction(
            Objects.requireNonNull(local.get("event-add")), parts, loop, calls, usableCpuShare);
    this.layout = new LayoutReports(loop.partition());
    loop.partition()
        .findColdWith(() ->
            layoutParts()
                .thenApply(replies ->
                    replies.parts().values().stream()
                        .flatMap(part -> part.cold().stream())
                        .toList()));
  }

  private CompletableFuture<ClusterCalls.Replies<LayoutReports.Part>> layoutParts() {
    return calls.gather(calls.nodes(), PeerAction.LAYOUT, Map.of(), LayoutReports.Part.class);
  }

  private Outcome readLayout(Map<String, String> parameters) {
    return read(
        "layout",
        cluster ->
            layoutParts()
                .thenApply(replies ->
                    Snapshot.of(layout.report(replies.parts().values()), replies.missing())));
  }

  private AdminAction handler(PeerAction action) {
    return switch (action) {
      case MOVES -> json(overview::localPart);
      case SEGMENTS -> json(segments::localPart);
      case SEGMENT_COSTS -> json(() -> SegmentCosts.of(load));
      case LAYOUT -> json(layout::localPart);
      case CHAINS -> json(chains::localPart);
      case DECISIONS -> json(decisions::localPart);
      case LEVELS -> parameters -> new Done(Json.write(localUpgrade.survey(parameters)));
      case RAISE_LEVEL -> localUpgrade::raise;
      case HISTORY -> history;
      case SEGMENT_HISTORY -> historyBackup::segmentHistory;
      case OFFERED_HISTORY -> historyBackup::offered;
      case RESTORE_HISTORY -> historyBackup::takeOffer;
      case DIMENSION_COUNTS -> json(dimensions::localPart);
      case DIMENSION_HISTORY -> dimensions.historyPages();
      case DEMAND, HOT_KEYS, MOVE, DRAIN, PAUSE_MOVES, RESUME_MOVES ->
          Objects.requireNonNull(local.get(action.wireName()));
    };
  }

  private static AdminAction json(Supplier<Object> part) {
    return parameters -> new Done(Json.write(part.get()));
  }

  /** The local actions and the cluster routes, by their path after {@code /api/}. */
  public Map<String, AdminAction> actions() {
    RoutedActions routed = new RoutedActions(calls, targets);
    Map<String, AdminAction> actions = new TreeMap<>(local);
    actions.put("cluster/overview", open(parameters -> read("overview", overview::build)));
    actions.put("cluster/segments", open(parameters -> read("segments", segments::build)));
    actions.put(
        "cluster/decisions", open(parameters -> read("decisions", ClusterDecisions::build)));
    actions.put("cluster/history", open(this::readHistory));
    actions.put(
        "cluster/hotkeys",
        new AdminQuery(
            /* needsSecret= */ true, parameters -> read("hotkeys", ClusterHotKeys::build)));
    actions.put(
        "cluster/chains",
        new AdminQuery(/* needsSecret= */ true, parameters -> read("chains", chains::build)));
    actions.putAll(dimensions.actions());
    actions.put(LayoutReport.ROUTE, new AdminQuery(/* needsSecret= */ true, this::readLayout));
    actions.putAll(new LayoutActions(layout.partition().layouts()).byName());
    actions.put("event-add", eventAdd);
    actions.put("cluster/move", routed::move);
    actions.put("cluster/drain", routed::drain);
    actions.put("cluster/pause-moves", parameters -> routed.onAll(PeerAction.PAUSE_MOVES));
    actions.put("cluster/resume-moves", parameters -> routed.onAll(PeerAction.RESUME_MOVES));
    actions.put(UpgradeReport.STATUS, open(upgrade::status));
    actions.put(UpgradeReport.FINALIZE, upgrade::advance);
    return actions;
  }

  private static AdminQuery open(AdminAction source) {
    return new AdminQuery(/* needsSecret= */ false, source);
  }

  private Outcome readHistory(Map<String, String> parameters) {
    HistoryQuery query = HistoryQuery.parse(parameters, targets);
    return read(query, cluster -> query.build(cluster, workers.forecasts()));
  }

  private Outcome read(Object key, Function<ClusterCalls, CompletableFuture<Snapshot>> builder) {
    return cache.read(
        key,
        () ->
            CompletableFuture.completedFuture(calls).thenComposeAsync(builder, workers.reports()));
  }

  /** Calls one node. Never completes after {@link #stop}. */
  public CompletableFuture<CallResult> call(
      NodeId node, PeerAction action, Map<String, String> parameters) {
    return calls.call(node, action, parameters);
  }

  public HistoryBackup historyBackup() {
    return historyBackup;
  }

  /** Answers the calls of other nodes from now on. */
  public void listen() {
    service.listen();
    dimensions.start();
  }

  /** Continues an upgrade that is being finalized. */
  public void tick() {
    upgrade.tick();
  }

  public void stop() {
    dimensions.stop();
    service.stop();
    workers.stop();
  }
}
