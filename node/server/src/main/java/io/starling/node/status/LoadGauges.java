package io.starling.node.status;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Utilisation;
import io.starling.node.control.LoadMonitor;
import io.starling.node.load.NodeLoad;
import io.starling.node.metrics.NodeMetrics;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The load of this node as metrics. */
public final class LoadGauges {
  private static final int PEERS_MAX = 64;

  private final LoadMonitor load;

  private LoadGauges(LoadMonitor load) {
    this.load = load;
  }

  public static void register(NodeMetrics metrics, LoadMonitor load) {
    LoadGauges gauges = new LoadGauges(load);
    metrics.gauges(
        "capacity",
        "Capacity: cpu in cores, memory and disk in bytes, network and disk-io in bytes per second.",
        "resource",
        () -> byResource(gauges.load().capacity()));
    metrics.gauges(
        "used",
        "Resource use, in the units of the capacity.",
        "resource",
        () -> byResource(gauges.load().used()));
    metrics.gauges(
        "utilisation",
        "Resource use divided by capacity, at most 1.",
        "resource",
        gauges::utilisation);
    metrics.gauges(
        "loop.utilisation",
        "CPU use of an event loop divided by what one loop can get, at most 1.",
        "loop",
        gauges::loops);
    metrics.gauge(
        "loop.lag.seconds",
        "Longest event loop delay over the last few seconds.",
        () -> gauges.load().loopLagMillis() / 1e3);
    metrics.gauge(
        "command.latency.p99.seconds",
        "99th percentile of command latency over the last few seconds.",
        () -> gauges.load().p99Millis() / 1e3);
    metrics.gauges("round.trip.seconds", "Round-trip time to a peer.", "node", gauges::roundTrips);
    metrics.gauges(
        "expected.cpu.cores",
        "Forecast CPU demand of the local segments, by seconds ahead.",
        "seconds",
        () -> gauges.expected(gauges.load().movable().cpu(), LoadAhead::cpu));
    metrics.gauges(
        "expected.network.bytes.per.second",
        "Forecast network demand of the local segments, by seconds ahead.",
        "seconds",
        () -> gauges.expected(gauges.load().movable().network(), LoadAhead::network));
    metrics.gauges(
        "expected.disk.io.bytes.per.second",
        "Forecast disk I/O of the local segments, by seconds ahead.",
        "seconds",
        () -> gauges.expected(gauges.load().movable().diskIo(), LoadAhead::diskIo));
    metrics.gauge(
        "command.cpu.seconds", "Estimated CPU time of the smallest command.", load::unitSeconds);
    metrics.gauge(
        "segments.foreseen",
        "Segments led by this node whose forecasts are trusted.",
        gauges::foreseen);
  }

  private NodeLoad load() {
    return load.load();
  }

  private static SortedMap<String, Double> byResource(Resources amounts) {
    SortedMap<String, Double> values = new TreeMap<>();
    values.put("cpu", amounts.cpu());
    values.put("memory", amounts.memory());
    values.put("disk", amounts.disk());
    values.put("network", amounts.network());
    values.put("disk-io", amounts.diskIo());
    return values;
  }

  private SortedMap<String, Double> utilisation() {
    Utilisation now = load().utilisation();
    double diskIo = load().used().diskIoUtilisation(load().capacity());
    return byResource(new Resources(now.cpu(), now.memory(), now.disk(), now.network(), diskIo));
  }

  private SortedMap<String, Double> loops() {
    SortedMap<String, Double> values = new TreeMap<>();
    for (LoopLoad loop : load().loops()) {
      values.put(String.valueOf(values.size()), (double) loop.busy());
    }
    return values;
  }

  /** What is used now, and what is expected beyond that, by the seconds until then. */
  private SortedMap<String, Double> expected(double now, ToDoubleFunction<LoadAhead> more) {
    SortedMap<String, Double> values = new TreeMap<>();
    for (LoadAhead ahead : load().ahead()) {
      values.put(String.valueOf(ahead.seconds()), Math.max(0, now + more.applyAsDouble(ahead)));
    }
    return values;
  }

  /** Of the segments that are led here, those whose forecasts are believed: they will not stay. */
  private long foreseen() {
    return load().segments().stream()
        .filter(each -> each.primary() && !each.ahead().isEmpty())
        .filter(each -> !each.ahead().getFirst().equals(each.ofMinute()))
        .count();
  }

  private SortedMap<String, Double> roundTrips() {
    SortedMap<String, Double> values = new TreeMap<>();
    load().roundTripNanos().entrySet().stream()
        .limit(PEERS_MAX)
        .forEach(each -> values.put(each.getKey().toHex(), each.getValue() / 1e9));
    return values;
  }
}
