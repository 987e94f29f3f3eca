package io.starling.node.server;

import io.starling.forecast.scaling.RequestHistory;
import io.starling.forecast.scaling.ScalingRule;
import io.starling.forecast.shed.Policy;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.actions.cluster.ClusterApi;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.ScaleReport;
import io.starling.node.control.Controller;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.events.RateSchedule;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.Threads;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.PeerAction;
import io.starling.node.scaling.ClusterDemand;
import io.starling.node.scaling.HistorySources;
import io.starling.node.scaling.RequestRates;
import io.starling.node.scaling.ScaleAdvisor;
import io.starling.node.settings.ScalingSettings;
import io.starling.storage.directory.DurableFiles;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ScaleAdvisor}, serves its advice, and saves and shares its history. It has its
 * own thread, because fitting a long history would hold up the controller.
 */
final class ScaleService implements AdminAction {
  private static final Logger LOG = LoggerFactory.getLogger(ScaleService.class);
  private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long SAVE_NANOS = Duration.ofMinutes(10).toNanos();

  private final NodeParts parts;
  private final ControlLoop loop;
  private final ScaleAdvisor advisor;
  private final Path file;
  private final Path importFile;
  private final ExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("starling-scaling"), new ThreadPoolExecutor.DiscardPolicy());
  private final AtomicBoolean busy = new AtomicBoolean();
  private boolean stopped;
  private @Nullable HistorySources sources;
  private boolean asking;
  private long sampledNanos;
  private long savedNanos = System.nanoTime();
  private volatile @Nullable ScaleReport report;

  private record Sample(
      ClusterDemand demand,
      RateSchedule rates,
      List<NodeId> live,
      int absent,
      List<String> maintenance) {}

  ScaleService(NodeParts parts, ControlLoop loop) {
    this.parts = parts;
    this.loop = loop;
    ScalingSettings scaling = parts.settings().scaling();
    Policy policy = parts.settings().balance().policy();
    this.advisor =
        new ScaleAdvisor(
            new ScalingRule(
                scaling.leadTime(),
                scaling.scaleInDelay(),
                policy.confidence(),
                policy.nodeThreshold(),
                parts.settings().cluster().replicas()));
    this.file = parts.disk().historyPath().resolveSibling("demand");
    try {
      if (Files.exists(file)) {
        advisor.adopt(Files.readString(file));
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Cannot read the demand history in {}; starting without it", file);
    }
    this.importFile = file.resolveSibling("demand-import");
    try {
      if (Files.exists(importFile)) {
        advisor.resumeImport(RequestHistory.decode(Files.readAllBytes(importFile)));
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Cannot read the imported request rates in {}; import them again", importFile);
    }
  }

  /**
   * Takes a sample once a second, unless the last is still being processed. Control thread only.
   */
  void tick(ClusterApi cluster) {
    long now = System.nanoTime();
    List<NodeId> live = parts.liveNodes();
    ScaleReport last = report;
    if (last != null && last.nodes() == live.size() && now - sampledNanos < SAMPLE_NANOS) {
      return;
    }
    sampledNanos = now;
    if (last != null) {
      loop.throttle().advised(last);
    }
    Controller controller = loop.controller();
    List<NodeReport> reports =
        controller.input().statuses().stream()
            .filter(status -> live.contains(status.nodeId()))
            .map(NodeStatus::report)
            .filter(each -> each.load().capacity().cpu() > 0)
            .toList();
    // Without a configuration, a joining node cannot tell that it has yet to see most members.
    if (reports.isEmpty() || parts.configurations().all().isEmpty()) {
      return;
    }
    int absent =
        (int)
            controller.placement().away().keySet().stream()
                .filter(node -> !live.contains(node))
                .count();
    Sample sample =
        new Sample(
            new ClusterDemand(reports, parts.quota().limit().evicts()),
            loop.events().rates(),
            live,
            absent,
            maintenance(live, parts.clock().millis()));
    if (busy.compareAndSet(false, true)) {
      thread.execute(() -> run(sample, cluster));
    }
  }

  private void run(Sample sample, ClusterApi cluster) {
    try {
      long now = System.nanoTime();
      advise(sample, cluster, now);
      if (now - savedNanos >= SAVE_NANOS) {
        savedNanos = now;
        save();
      }
    } catch (RuntimeException e) {
      report = null;
      LOG.error("Unexpected exception in the scaling advice", e);
    } finally {
      busy.set(false);
    }
  }

  private synchronized void advise(Sample sample, ClusterApi cluster, long nowNanos) {
    if (sources == null) {
      sources = new HistorySources(nowNanos);
    }
    fetchHistory(sources, cluster, sample.live(), nowNanos);
    report =
        advisor.advise(
            sample.demand(),
            sample.rates(),
            loop.controller().load().prices(),
            new ScaleAdvisor.Members(
                sample.live().size(), sample.absent(), sample.maintenance(), sources.isStarting()),
            parts.clock().millis());
  }

  /** Looks two lead times ahead: one for the replacement to arrive, and one to empty the node. */
  private List<String> maintenance(List<NodeId> live, long nowMillis) {
    ScaleReport last = report;
    Duration lead =
        last == null
            ? parts.settings().scaling().leadTime()
            : Duration.ofSeconds(last.leadSeconds());
    long untilMillis = nowMillis + 2 * lead.toMillis();
    Stream<NodeId> due =
        loop.events().maintenance(nowMillis, untilMillis).stream().map(MaintenanceWindow::node);
    // A node with much data leaves earlier than that.
    Stream<NodeId> left =
        loop.controller().input().statuses().stream()
            .filter(status -> status.report().maintenance().active())
            .map(NodeStatus::nodeId);
    return Stream.concat(due, left).filter(live::contains).map(NodeId::toHex).distinct().toList();
  }

  private void fetchHistory(
      HistorySources from, ClusterApi cluster, List<NodeId> live, long nowNanos) {
    if (asking) {
      return;
    }
    List<NodeId> peers = live.stream().filter(node -> !node.equals(parts.disk().nodeId())).toList();
    from.next(peers, nowNanos)
        .ifPresent(peer -> {
          asking = true;
          var _ =
              cluster
                  .call(
                      peer,
                      PeerAction.DEMAND,
                      Map.of("covered", Long.toString(advisor.coveredMillis())))
                  .thenAcceptAsync(result -> received(from, peer, result), thread);
        });
  }

  private synchronized void received(HistorySources from, NodeId peer, CallResult result) {
    asking = false;
    if (!result.isDone()) {
      return;
    }
    try {
      if (!result.text().isEmpty()) {
        advisor.adopt(result.text());
        LOG.info("Received the demand history from node {}", peer);
      }
      from.answered(peer);
    } catch (IllegalArgumentException e) {
      LOG.warn("Ignored an unreadable demand history from node {}", peer);
    }
  }

  /**
   * Answers {@link PeerAction#DEMAND} with the history, or with nothing if the caller has as much.
   */
  synchronized Outcome history(Map<String, String> parameters) {
    String covered = parameters.getOrDefault("covered", "");
    if (!covered.matches("\\d{1,18}")) {
      return new Outcome.Refused("covered must be a number of milliseconds");
    }
    return new Outcome.Done(advisor.knowsMoreThan(Long.parseLong(covered)) ? advisor.export() : "");
  }

  /** The history for a backup; empty if there is none. */
  synchronized String export() {
    return advisor.coveredMillis() > 0 ? advisor.export() : "";
  }

  /**
   * Continues with the history of a backup, unless this node's own covers more.
   *
   * @throws IllegalArgumentException if the text is damaged
   */
  synchronized void restore(String exported) {
    advisor.adopt(exported);
    save();
  }

  /** The {@code demand-import} action. */
  synchronized Outcome importRates(Map<String, String> parameters) {
    try {
      advisor.importRates(RequestRates.parse(parameters), parts.clock().millis());
    } catch (IllegalArgumentException e) {
      return new Outcome.Refused("malformed request rates: " + e.getMessage());
    }
    save();
    return new Outcome.Done("imported");
  }

  /** Writes the history, unless clients need the remaining disk space. Blocks. */
  private synchronized void save() {
    if (stopped || parts.disk().freeBytes() <= 0) {
      return;
    }
    try {
      if (advisor.coveredMillis() > 0) {
        DurableFiles.write(file, advisor.export());
      }
      Optional<RequestHistory> open = advisor.openImport();
      if (open.isPresent()) {
        DurableFiles.write(importFile, ByteBuffer.wrap(open.get().encode()));
      } else {
        Files.deleteIfExists(importFile);
      }
    } catch (IOException e) {
      LOG.warn("Cannot save the demand history: {}", e.toString());
    }
  }

  double usableCpuShare() {
    return advisor.usableCpuShare();
  }

  synchronized void stop() {
    thread.shutdown();
    save();
    stopped = true;
  }

  @Override
  public Outcome perform(Map<String, String> parameters) {
    ScaleReport current = report;
    return current == null
        ? new Outcome.Refused("no node has reported its load yet: retry in a few seconds")
        : new Outcome.Done(current.toJson());
  }

  void register(NodeMetrics metrics) {
    metrics.gauges(
        "nodes.wanted", "Nodes that the cluster needs, by seconds ahead.", "seconds", this::wanted);
    metrics.gauge(
        "nodes.advised", "The size to scale to now, with lead time and hysteresis.", this::advised);
  }

  private double advised() {
    ScaleReport current = report;
    return current == null ? parts.liveNodes().size() : current.wanted();
  }

  private SortedMap<String, Double> wanted() {
    SortedMap<String, Double> wanted = new TreeMap<>();
    ScaleReport current = report;
    if (current != null) {
      current
          .needs()
          .forEach(need -> wanted.put(String.valueOf(need.seconds()), (double) need.enough()));
    }
    return wanted;
  }
}
