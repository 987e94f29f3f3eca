package io.starling.node.scaling;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.scaling.FillTime;
import io.starling.forecast.scaling.ScalingAdvice;
import io.starling.forecast.scaling.ScalingRule;
import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceReport;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.ScalingReport.EventLoad;
import io.starling.node.admin.ScaleReport.FullReport;
import io.starling.node.admin.ScaleReport.NeedReport;
import io.starling.node.control.scaling.EventMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The load and capacity of the whole cluster.
 *
 * <p>Only load that another node could take counts. Compiling, copying and duplicate copies do not:
 * they follow every new node, and would call for the next one. Neither do other files on the disk.
 *
 * @param reports at least one
 * @param evicts whether the memory is a cache, which is always full and never needs a node
 */
public record ClusterDemand(List<NodeReport> reports, boolean evicts) {
  ResourceVector load() {
    return ResourceVector.sum(
        reports.stream().map(report -> loadOf(report, report.load().movable())).toList());
  }

  /**
   * The load, where a saturated loop counts as full however little it serves.
   *
   * @param usableShare of the CPU capacity, without lasting overhead
   */
  ResourceVector withWaiting(double usableShare) {
    double cores = 0;
    for (NodeReport report : reports) {
      LoadReport load = report.load();
      cores += load.movable().cpu();
      for (LoopLoad loop : load.loops()) {
        double unserved = loop.latest().saturated() ? Math.max(0, usableShare - loop.movable()) : 0;
        cores += unserved * load.capacity().cpu() / load.loops().size();
      }
    }
    return load().with(Resource.CPU, cores);
  }

  /** The nodes of each zone, without those that are being drained. */
  List<ClusterDemand> zones() {
    TreeMap<String, List<NodeReport>> zones = new TreeMap<>();
    for (NodeReport report : reports) {
      if (!report.leave().drains()) {
        zones.computeIfAbsent(report.endpoints().zone(), zone -> new ArrayList<>()).add(report);
      }
    }
    return zones.values().stream().map(zone -> new ClusterDemand(zone, evicts)).toList();
  }

  double requestsPerSecond() {
    return reports.stream().mapToDouble(NodeReport::operationsPerSecond).sum();
  }

  /** How long one more node would take to receive its share of the copies. */
  Duration fillTime(int replicas) {
    int sharing = reports.size() < replicas ? reports.size() : reports.size() + 1;
    return FillTime.of(load().disk() / sharing, fillRate());
  }

  /**
   * Copying needs CPU, so the rate that is assumed until one is measured falls with a small quota.
   */
  private double fillRate() {
    boolean measured =
        reports.stream().anyMatch(report -> report.moves().pace().copyBytesPerSecond() > 0);
    return PaceReport.fillRate(reports) * (measured ? 1 : Math.min(1, meanCapacity().cpu()));
  }

  private static ResourceVector loadOf(NodeReport report, Resources rates) {
    LoadReport load = report.load();
    double duplicate = (double) report.scaling().transientBytes();
    return vector(
        rates,
        Math.max(0, load.used().memory() - duplicate),
        Math.max(0, report.holdings().usedBytes() - duplicate));
  }

  ResourceVector meanCapacity() {
    ResourceVector mean =
        ResourceVector.sum(reports.stream().map(this::capacityOf).toList())
            .times(1.0 / reports.size());
    boolean knowsDiskIo =
        reports.stream().allMatch(report -> report.load().capacity().diskIo() > 0);
    return knowsDiskIo ? mean : mean.with(Resource.DISK_IO, 0);
  }

  /**
   * What the smallest {@code count} nodes can take. If each holds all data, the smallest limits it.
   */
  double capacityOfSmallest(int count, Resource resource, int replicas) {
    double[] sizes =
        reports.stream()
            .mapToDouble(report -> capacityOf(report).get(resource))
            .sorted()
            .limit(count)
            .toArray();
    return count <= replicas && !Resource.RATES.contains(resource)
        ? count * sizes[0]
        : Arrays.stream(sizes).sum();
  }

  private ResourceVector capacityOf(NodeReport report) {
    Resources capacity = report.load().capacity();
    double freeDisk = Math.max(0, capacity.disk() - report.load().used().disk());
    return vector(
        capacity, evicts ? 0 : capacity.memory(), report.holdings().usedBytes() + freeDisk);
  }

  private static ResourceVector vector(Resources rates, double memory, double disk) {
    return new ResourceVector(rates.cpu(), memory, disk, rates.network(), 0)
        .with(Resource.DISK_IO, rates.diskIo());
  }

  /** The bytes that memory and disks are expected to gain. */
  ResourceVector growthWithin(double seconds) {
    return new ResourceVector(
        0,
        total(GrowthReport::memory, growth -> growth.bytesWithin(seconds)),
        total(GrowthReport::disk, growth -> growth.bytesWithin(seconds)),
        0,
        0);
  }

  private double total(Function<GrowthReport, Growth> resource, ToDoubleFunction<Growth> amount) {
    return reports.stream()
        .map(report -> resource.apply(report.load().growth()))
        .mapToDouble(amount)
        .sum();
  }

  /** The announced events, each with its factor on the total load. */
  List<KnownEvent> events(long nowMillis) {
    EventMix mix = new EventMix(nowMillis);
    reports.forEach(
        report -> mix.add(report.load().movable().cpu(), known(report.scaling().events())));
    return known(mix.nearest(Integer.MAX_VALUE));
  }

  private static List<KnownEvent> known(List<EventLoad> events) {
    return events.stream()
        .map(event ->
            new KnownEvent("announced", event.fromMillis(), event.toMillis(), event.factor()))
        .toList();
  }

  /**
   * What fills first. Free space is pooled only if copies can move, and never that of a draining
   * node. With as many zones as replicas, copies move only within their zone.
   */
  Optional<FullReport> full(int replicas) {
    List<NodeReport> staying = reports.stream().filter(report -> !report.leave().drains()).toList();
    List<ClusterDemand> zones = zones();
    Stream<List<NodeReport>> pools =
        zones.size() == replicas
            ? zones.stream().map(ClusterDemand::reports)
            : staying.size() > replicas ? Stream.of(staying) : staying.stream().map(List::of);
    return pools
        .flatMap(pool -> new ClusterDemand(pool, evicts).full().stream())
        .min(Comparator.comparingLong(FullReport::seconds));
  }

  /** Empty unless all nodes have a limit and the growth forecast reaches their sum. */
  private Optional<FullReport> full() {
    return Stream.concat(
            full("memory", GrowthReport::memory).stream(),
            full("disk", GrowthReport::disk).stream())
        .min(Comparator.comparingLong(FullReport::seconds));
  }

  private Optional<FullReport> full(String name, Function<GrowthReport, Growth> resource) {
    if (reports.stream()
        .anyMatch(report -> resource.apply(report.load().growth()).limitBytes() == 0)) {
      return Optional.empty();
    }
    double free =
        total(resource, growth -> (double) Math.max(0, growth.limitBytes() - growth.usedBytes()));
    int from = 0;
    double before = 0;
    for (int horizon : Growth.HORIZONS_SECONDS) {
      double grown = total(resource, growth -> growth.bytesWithin(horizon));
      if (grown >= free) {
        double part = free == 0 ? 0 : (free - before) / (grown - before);
        return Optional.of(new FullReport(name, Math.round(from + part * (horizon - from))));
      }
      from = horizon;
      before = grown;
    }
    return Optional.empty();
  }

  /** The nodes needed for all measured use, now and at each horizon of the segments' forecasts. */
  List<NeedReport> outlook(ScalingRule rule) {
    List<NeedReport> needs = new ArrayList<>();
    needs.add(need(0, rule));
    reports.getFirst().load().ahead().forEach(ahead -> needs.add(need(ahead.seconds(), rule)));
    return needs;
  }

  private NeedReport need(int seconds, ScalingRule rule) {
    ResourceVector expected =
        ResourceVector.sum(
                reports.stream().map(report -> loadOf(report, report.load().used())).toList())
            .plus(growthWithin(seconds));
    ResourceVector upper = expected;
    for (NodeReport report : reports) {
      for (LoadAhead more : report.load().ahead()) {
        if (more.seconds() == seconds) {
          expected = plusRates(expected, more.cpu(), more.network(), more.diskIo());
          upper = plusRates(upper, more.cpuMost(), more.networkMost(), more.diskIoMost());
        }
      }
    }
    ScalingAdvice.Need need =
        ScalingAdvice.of(
                List.of(new Told(meanCapacity(), expected, upper)),
                List.of(),
                rule.utilisation(),
                rule.nodesMin())
            .needs()
            .getFirst();
    return new NeedReport(seconds, need.expected(), need.enough(), need.scarcest().label());
  }

  private static ResourceVector plusRates(
      ResourceVector load, double cpu, double network, double diskIo) {
    return load.with(Resource.CPU, Math.max(0, load.cpu() + cpu))
        .with(Resource.NETWORK, Math.max(0, load.network() + network))
        .with(Resource.DISK_IO, Math.max(0, load.diskIo() + diskIo));
  }
}
