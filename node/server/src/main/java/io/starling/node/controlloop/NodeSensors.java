package io.starling.node.controlloop;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.NodeQuantity;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.risk.NodeHealth;
import io.starling.gossip.status.Resources;
import io.starling.gossip.transport.TransportCounters;
import io.starling.node.control.LoadMonitor;
import io.starling.node.control.LoadSample;
import io.starling.node.control.health.HealthMeter;
import io.starling.node.control.health.HealthMeter.Levels;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.NodeReading;
import io.starling.node.kernel.MemoryQuota;
import io.starling.node.load.CpuCapacity;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.load.NodeLoad;
import io.starling.node.loop.NodeLoop;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.platform.KernelFigures;
import io.starling.node.platform.MachineResources;
import io.starling.node.platform.ResidentMemory;
import io.starling.node.replication.protocol.Now;
import io.starling.node.settings.ProcessSettings;
import java.io.File;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads load and health from the event loops, the JVM, the kernel and the disk. */
final class NodeSensors {
  private static final int DISK_ERROR_HOURS = 24;

  /** A node without commands reads the container's limits, which take many files, this seldom. */
  private static final long LIMITS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Concurrent cycles are left out: they do not pause the application. */
  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> !collector.getName().endsWith("Cycles"))
          .toList();

  private final KernelFigures kernel = new KernelFigures(Path.of("/"));
  private final HealthMeter meter = new HealthMeter(kernel.processors());
  private final NodeParts node;
  private final File directory;
  private final Resources machine;
  private final DiskTrafficSensor diskTraffic;
  private volatile CpuCapacity cpu;
  private double cores = MachineResources.cores();
  private long memoryLimitBytes = MemoryQuota.bytes();
  private long limitsReadAtNanos = System.nanoTime();
  private List<LoopMeasure> sampled = List.of();
  private long previousCommands;
  private long diskUsedBytes;

  NodeSensors(NodeParts node) {
    this.node = node;
    this.diskTraffic =
        new DiskTrafficSensor(
            Path.of("/"),
            node.disk()::journalPosition,
            () -> node.disk().pendingChanges().owedBytes());
    this.directory = node.settings().data().directory().toFile();
    this.machine = MachineResources.resources(directory);
    this.cpu = cpuCapacity(node, cores);
  }

  private static CpuCapacity cpuCapacity(NodeParts node, double cores) {
    ProcessSettings process = node.settings().process();
    return CpuCapacity.of(
        cores, process.withinRequest(cores), process.loops(), node.disk().level().current());
  }

  /** The node's size. A {@code maxmemory} limit replaces the machine's memory. */
  Resources capacity() {
    Resources usable =
        new Resources(
            cpu.usable(), machine.memory(), machine.disk(), machine.network(), machine.diskIo());
    Resources size = node.settings().balance().capacity().of(usable);
    long limit = node.quota().limit().bytes();
    return new Resources(
        size.cpu(), limit == 0 ? size.memory() : limit, size.disk(), size.network(), size.diskIo());
  }

  boolean hasUrgentMeasure() {
    for (int loop = 0; loop < sampled.size(); loop++) {
      if (node.loops().all().get(loop).measure().isUrgentAfter(sampled.get(loop))) {
        return true;
      }
    }
    return false;
  }

  LoadSample load(Now now) {
    sampled = node.loops().all().stream().map(NodeLoop::measure).toList();
    long commands = node.metrics().commandCount();
    if (commands != previousCommands
        || now.monotonicNanos() - limitsReadAtNanos >= LIMITS_INTERVAL_NANOS) {
      limitsReadAtNanos = now.monotonicNanos();
      cores = MachineResources.cores();
      memoryLimitBytes = MemoryQuota.bytes();
    }
    previousCommands = commands;
    cpu = cpuCapacity(node, cores);
    long total = directory.getTotalSpace();
    if (total > 0) { // Zero means that the call failed: keep the previous value.
      // That part of the journal shrinks as the disk fills, so its growth predicts nothing.
      diskUsedBytes =
          Math.max(
              0, total - directory.getUsableSpace() - node.disk().pendingChanges().journalBytes());
    }
    return new LoadSample(
        capacity(),
        new MachineReading(
            now.monotonicNanos(),
            node.scratch().ownCpuNanos(),
            node.quota().usedBytes(),
            diskUsedBytes,
            networkBytes(),
            diskTraffic.read(node.scratch().isUnderWay()),
            TimeUnit.MILLISECONDS.toNanos(gcPauseMillis()),
            cpu.spare()),
        sampled,
        node.metrics().latencyCounts(),
        commands);
  }

  /**
   * Reads the vital signs and records them in the node's history. Memory is the fuller of the
   * process limit and the machine, because either kills the process.
   */
  NodeHealth health(LoadMonitor load, Now now) {
    ResidentMemory resident = ResidentMemory.read();
    NodeReading reading = read(load.load(), resident, now);
    load.history().observed(reading);
    double limit = (double) memoryLimitBytes;
    double memoryUsed = Math.max(limit > 0 ? resident.ownBytes() / limit : 0, reading.memoryUsed());
    return meter.take(
        reading,
        new Levels(
            memoryUsed,
            diskErrors(load.history().ofNode(), now),
            load.load().utilisation().disk()));
  }

  private NodeReading read(NodeLoad load, ResidentMemory resident, Now now) {
    DataDisk disk = node.disk();
    return new NodeReading(
        now.monotonicNanos(),
        now.wallMillis(),
        node.metrics().commandCount(),
        node.scratch().ownCpuNanos(),
        kernel.stolenNanos(),
        kernel.waited(),
        resident.bytes(),
        kernel.memoryUsed(),
        gcPauseMillis(),
        disk.thread().syncCount(),
        disk.thread().workingNanos(),
        disk.errors().read(),
        networkBytes(),
        node.loops().all().stream().mapToInt(loop -> loop.measure().waiting()).sum(),
        load.loopLagMillis(),
        load.p99Millis());
  }

  private long networkBytes() {
    TransportCounters peers = node.transport().counters();
    return node.metrics().sum(LoopMetrics::inputBytes)
        + node.metrics().sum(LoopMetrics::outputBytes)
        + peers.bytesReceived()
        + peers.bytesSent();
  }

  private static double diskErrors(LoadHistory<NodeQuantity> history, Now now) {
    double errors = 0;
    if (!history.isEmpty()) {
      long hour = Resolution.HOUR.cellAt(now.wallMillis());
      for (int i = 0; i < DISK_ERROR_HOURS; i++) {
        errors += history.amount(Resolution.HOUR, NodeQuantity.DISK_ERRORS, hour - i);
      }
    }
    return errors;
  }

  private long gcPauseMillis() {
    long millis = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      millis += collector.getCollectionTime();
    }
    return millis;
  }
}
