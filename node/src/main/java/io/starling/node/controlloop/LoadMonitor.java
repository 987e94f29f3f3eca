package io.starling.node.controlloop;

import com.sun.management.OperatingSystemMXBean;
import io.starling.gossip.status.Resources;
import io.starling.gossip.transport.TransportCounters;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.forecast.ProcessorShare;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.LoadTracker;
import io.starling.node.load.MachineReading;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.MachineResources;
import io.starling.node.quota.NodeQuota;
import io.starling.node.settings.BalanceSettings;
import io.starling.node.settings.NodeSettings;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** How busy this node is, measured once a second by one thread; {@link #load} is for any. */
public final class LoadMonitor {
  /** Of a loop that keeps up with what is asked of it. */
  private static final double LAG_MILLIS_MAX = 250;

  private final NodeMetrics metrics;
  private final NodeQuota room;
  private final NodeLoops loops;
  private final TransportCounters peers;
  private final File disk;
  private final Resources size;
  private final LoadHistoryStore history = new LoadHistoryStore();
  private final NodeForecaster forecaster;
  private final ProcessorShare training;
  private final LoadTracker book;
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private long measuredAtNanos = System.nanoTime();
  private long commandsThen;
  private long diskBytesThen;
  private volatile float operationsPerSecond;

  /**
   * @param peers what goes to and comes from the other nodes
   * @param settings how large this node is, and how far it looks ahead
   * @param announced what is known beforehand of the load of a segment
   */
  public LoadMonitor(
      NodeMetrics metrics,
      NodeQuota room,
      NodeLoops loops,
      TransportCounters peers,
      NodeSettings settings,
      Announcements announced) {
    this.metrics = metrics;
    this.room = room;
    this.loops = loops;
    this.peers = peers;
    this.disk = settings.data().directory().toFile();
    BalanceSettings balance = settings.balance();
    this.size = balance.capacity().of(MachineResources.resources(disk));
    this.training =
        new ProcessorShare(
            NodeForecaster.TRAINING_SHARE * Math.min(1, size.cpu()),
            LoadMonitor::threadNanos,
            System.nanoTime());
    SegmentRisks risks = new SegmentRisks();
    this.forecaster = new NodeForecaster(history, balance.forecaster(), risks, announced);
    this.book =
        new LoadTracker(
            observed -> {
              history.observed(observed);
              risks.observed(observed);
            },
            forecaster);
  }

  /** Measures once more, and looks ahead. */
  void measure() {
    forecaster.run(System.currentTimeMillis(), this::led);
    long now = System.nanoTime();
    training.spend(now, forecaster::train);
    long commands = metrics.commandCount();
    double seconds = Math.max(1e-3, (now - measuredAtNanos) / 1e9);
    operationsPerSecond = (float) ((commands - commandsThen) / seconds);
    measuredAtNanos = now;
    commandsThen = commands;
    book.take(
        capacity(),
        new MachineReading(
            now, system.getProcessCpuTime(), room.usedBytes(), diskUsedBytes(), networkBytes()),
        loops.all().stream().map(NodeLoop::measure).toList(),
        metrics.latencyCounts());
  }

  private static long threadNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** See {@link NodeForecaster#networkShares}; for the thread that measures. */
  public SortedMap<Integer, Double> networkShares(int segment) {
    return forecaster.networkShares(segment);
  }

  /** The segments that this node was the primary of when it last measured. */
  private SortedSet<Integer> led() {
    TreeSet<Integer> led = new TreeSet<>();
    for (SegmentLoad segment : load().segments()) {
      if (segment.primary()) {
        led.add(segment.segment());
      }
    }
    return led;
  }

  /** Takes what somebody knows of the past of a segment; for the thread that measures. */
  public void learn(HistoryPart past) {
    history.merge(past, System.currentTimeMillis());
  }

  /** A limit of the memory for entries is all the memory there is. */
  private Resources capacity() {
    long limit = room.limit().bytes();
    double memory = limit == 0 ? size.memory() : limit;
    return new Resources(size.cpu(), memory, size.disk(), size.network());
  }

  /** Received and sent so far, from and to clients and nodes. */
  public long networkBytes() {
    return metrics.sum(LoopMetrics::inputBytes)
        + metrics.sum(LoopMetrics::outputBytes)
        + peers.bytesReceived()
        + peers.bytesSent();
  }

  /** A disk that does not answer is as full as it was. */
  private long diskUsedBytes() {
    long total = disk.getTotalSpace();
    if (total > 0) {
      diskBytesThen = total - disk.getUsableSpace();
    }
    return diskBytesThen;
  }

  /** How busy it was before; for the thread that measures. */
  public LoadHistoryStore history() {
    return history;
  }

  /** How busy this node is, as far as was measured. */
  public NodeLoad load() {
    return book.load();
  }

  /** What the smallest command costs in processor time. */
  public double unitSeconds() {
    return book.unitSeconds();
  }

  /** Whether so much is asked of this node that it should be spared more. */
  public boolean isBusy(double threshold) {
    NodeLoad now = load();
    return now.utilisation().cpu() > threshold
        || now.utilisation().network() > threshold
        || now.loopLagMillis() > LAG_MILLIS_MAX;
  }

  /** Commands a second of the clients of this node, between the last two measures. */
  public float operationsPerSecond() {
    return operationsPerSecond;
  }

  /** Commands a second of any clients that this node answers, or answers for, likewise. */
  double commandsPerSecond() {
    return Math.max(operationsPerSecond, book.commandsPerSecond());
  }
}
