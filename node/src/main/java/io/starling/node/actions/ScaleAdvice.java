package io.starling.node.actions;

import io.starling.forecast.scaling.ScalingAdvice;
import io.starling.forecast.scaling.ScalingAdvice.Need;
import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Resources;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.ScaleReport.NeedReport;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.settings.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * {@code scale}: how many nodes there should be. Asked of any node; all say about the same.
 *
 * <p>What else is on a disk is no load that a node more could take: of a disk the copies count, and
 * what is free beside them. The memory of a cache is always full, and calls for nothing.
 *
 * @param statuses what the nodes tell
 * @param settings say how busy nodes should be, and how many copies there are of each segment
 * @param memory of this node for entries, and what it does when that is full; all do the same
 */
public record ScaleAdvice(
    Supplier<List<NodeStatus>> statuses, NodeSettings settings, Supplier<MemoryLimit> memory)
    implements AdminAction {
  /** The same as metrics. */
  public void register(NodeMetrics metrics) {
    metrics.gauges(
        "nodes.wanted", "Nodes that the cluster needs, by seconds ahead.", "seconds", this::wanted);
  }

  /** How many nodes are enough at each moment, by the seconds until then. */
  private SortedMap<String, Double> wanted() {
    TreeMap<String, Double> wanted = new TreeMap<>();
    List<NodeReport> reports = reports();
    if (!reports.isEmpty()) {
      for (Need need : advice(reports).needs()) {
        wanted.put(String.valueOf(need.ahead().toSeconds()), (double) need.enough());
      }
    }
    return wanted;
  }

  private List<NodeReport> reports() {
    return statuses.get().stream()
        .map(NodeStatus::report)
        .filter(report -> report.load().capacity().cpu() > 0)
        .toList();
  }

  @Override
  public Outcome perform(Map<String, String> parameters) {
    List<NodeReport> reports = reports();
    return reports.isEmpty()
        ? new Outcome.Refused("no node has reported its load yet: retry in a few seconds")
        : new Outcome.Done(report(advice(reports)).toJson());
  }

  private ScalingAdvice advice(List<NodeReport> reports) {
    List<Duration> moments =
        reports.getFirst().load().ahead().stream()
            .map(ahead -> Duration.ofSeconds(ahead.seconds()))
            .toList();
    return ScalingAdvice.of(
        reports.stream().map(this::told).toList(),
        moments,
        settings.balance().policy().nodeThreshold(),
        settings.cluster().replicas());
  }

  private Told told(NodeReport report) {
    LoadReport load = report.load();
    double ownDisk = report.holdings().usedBytes();
    double freeDisk = Math.max(0, load.capacity().disk() - load.used().disk());
    ResourceVector now = vector(load.used(), load.used().memory(), ownDisk);
    return new Told(
        vector(
            load.capacity(),
            memory.get().evicts() ? 0 : load.capacity().memory(),
            ownDisk + freeDisk),
        ahead(now, load, LoadAhead::cpu, LoadAhead::network),
        ahead(now, load, LoadAhead::cpuMost, LoadAhead::networkMost));
  }

  private static ResourceVector vector(Resources amounts, double memory, double disk) {
    return new ResourceVector(amounts.cpu(), memory, disk, amounts.network(), 0);
  }

  private static ResourceVector ahead(
      ResourceVector now,
      LoadReport load,
      ToDoubleFunction<LoadAhead> cpu,
      ToDoubleFunction<LoadAhead> network) {
    return now.withAhead(
        Prospect.of(plus(now.cpu(), load, cpu), plus(now.network(), load, network)));
  }

  private static double[] plus(double now, LoadReport load, ToDoubleFunction<LoadAhead> more) {
    return load.ahead().stream()
        .mapToDouble(ahead -> Math.max(0, now + more.applyAsDouble(ahead)))
        .toArray();
  }

  private static ScaleReport report(ScalingAdvice advice) {
    return new ScaleReport(
        advice.nodes(), advice.wanted(), advice.needs().stream().map(ScaleAdvice::report).toList());
  }

  private static NeedReport report(Need need) {
    return new NeedReport(
        (int) need.ahead().toSeconds(),
        need.expected(),
        need.enough(),
        need.scarcest().name().toLowerCase(Locale.ROOT));
  }
}
