package io.starling.node.metrics;

import com.codahale.metrics.MetricRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Everything a node measures. Names are words with dots, units last: {@code journal.sync}, {@code
 * memory.used.bytes}. Registering is for the start of a node, reading for any thread; the parts of
 * {@link #of} belong to their loops.
 */
public final class NodeMetrics {
  private final MetricRegistry registry = new MetricRegistry();
  private final Map<Executor, LoopMetrics> byLoop = new LinkedHashMap<>();
  private final List<LoopMetrics> loops;
  private final SegmentMetrics segments = new SegmentMetrics();

  /**
   * @param eventLoops of the node, all of them
   */
  public NodeMetrics(Iterable<? extends Executor> eventLoops) {
    eventLoops.forEach(loop -> byLoop.put(loop, new LoopMetrics()));
    loops = List.copyOf(byLoop.values());
    registerSum(
        "commands.read", "Read commands received from this node's clients.", LoopMetrics::reads);
    registerSum(
        "commands.write", "Write commands received from this node's clients.", LoopMetrics::writes);
    registerSum(
        "commands.failed",
        "Commands answered with an error and not applied.",
        LoopMetrics::failures);
    registerSum(
        "commands.unknown",
        "Commands whose outcome is unknown to the client.",
        LoopMetrics::unknowns);
    registerSum("commands.forwarded", "Requests forwarded to another node.", LoopMetrics::forwards);
    registerSum(
        "failovers",
        "Attempts to take a segment over from an unresponsive primary.",
        LoopMetrics::failovers);
    registerSum("clients.input.bytes", "Bytes received from clients.", LoopMetrics::inputBytes);
    registerSum("clients.output.bytes", "Bytes sent to clients.", LoopMetrics::outputBytes);
    histogram(
        "command.latency",
        "Time from reading a command to sending its reply.",
        loops.stream().map(LoopMetrics::latency).toList());
    histogram(
        "seal",
        "Time for which a handover left a segment unserved.",
        loops.stream().map(LoopMetrics::seals).toList());
    ProcessGauges.register(this);
  }

  private void registerSum(String name, String help, Function<LoopMetrics, LoopCounter> which) {
    total(name, help, () -> sum(which));
  }

  /**
   * What a loop counts.
   *
   * @throws IllegalArgumentException if it is no loop of this node
   */
  public LoopMetrics of(Executor eventLoop) {
    LoopMetrics found = byLoop.get(eventLoop);
    if (found == null) {
      throw new IllegalArgumentException(eventLoop + " is not one of " + byLoop.keySet());
    }
    return found;
  }

  /** What all loops counted so far. */
  public long sum(Function<LoopMetrics, LoopCounter> which) {
    return loops.stream().mapToLong(loop -> which.apply(loop).count()).sum();
  }

  /** Commands on keys so far, reads, writes and scripts. */
  public long commandCount() {
    return sum(LoopMetrics::reads) + sum(LoopMetrics::writes) + sum(LoopMetrics::scripts);
  }

  /** How many commands took how long so far, by bucket of {@link LatencyBuckets}. */
  public long[] latencyCounts() {
    long[] counts = new long[LatencyBuckets.BOUNDED + 1];
    for (int bucket = 0; bucket < counts.length; bucket++) {
      for (LoopMetrics loop : loops) {
        counts[bucket] += loop.latency().count(bucket);
      }
    }
    return counts;
  }

  /** Latency and errors by segment. */
  public SegmentMetrics segments() {
    return segments;
  }

  /** Registers a latency histogram. */
  public void times(String name, String help, LatencyBuckets buckets) {
    histogram(name, help, List.of(buckets));
  }

  private void histogram(String name, String help, List<LatencyBuckets> parts) {
    register(name, Family.Type.HISTOGRAM, help, out -> out.histogram("", new SummedLatency(parts)));
  }

  /** Registers a latency histogram for each of a bounded number of label values. */
  public void histograms(
      String name,
      String help,
      String label,
      Supplier<? extends SortedMap<?, LatencyBuckets>> values) {
    register(name, Family.Type.HISTOGRAM, help, out -> out.histograms(label, values.get()));
  }

  /** Registers a gauge. Any thread may call the supplier, which must not block. */
  public void gauge(String name, String help, Supplier<? extends Number> value) {
    register(name, Family.Type.GAUGE, help, out -> out.value(value.get()));
  }

  /** Like {@link #gauge}, for each of a bounded number of label values. */
  public void gauges(
      String name,
      String help,
      String label,
      Supplier<? extends SortedMap<?, ? extends Number>> values) {
    register(name, Family.Type.GAUGE, help, out -> out.values(label, values.get()));
  }

  /** Like {@link #gauge}, for a counter. */
  public void total(String name, String help, Supplier<? extends Number> value) {
    register(name, Family.Type.COUNTER, help, out -> out.value(value.get()));
  }

  /** Like {@link #gauges}, for counters. */
  public void totals(
      String name,
      String help,
      String label,
      Supplier<? extends SortedMap<?, ? extends Number>> values) {
    register(name, Family.Type.COUNTER, help, out -> out.values(label, values.get()));
  }

  private void register(
      String name, Family.Type type, String help, Consumer<PrometheusText> samples) {
    registry.register(type.exportedName(name), new Family(type, help, samples));
  }

  /** All of it, for the admin server. */
  public MetricRegistry registry() {
    return registry;
  }
}
