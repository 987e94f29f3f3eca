package io.starling.node.controlloop;

import com.sun.management.OperatingSystemMXBean;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.NodeReading;
import io.starling.node.load.NodeLoad;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.KernelFigures;
import io.starling.node.platform.ResidentMemory;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** What tells how well this node is, read off the machine, the virtual machine and the disk. */
public final class Vitals {
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final KernelFigures kernel = new KernelFigures(Path.of("/"));
  private final NodeMetrics metrics;
  private final NodeLoops loops;
  private final DataDisk disk;

  public Vitals(NodeMetrics metrics, NodeLoops loops, DataDisk disk) {
    this.metrics = metrics;
    this.loops = loops;
    this.disk = disk;
  }

  /** Reads all of it; once a second, by one thread. */
  public NodeReading read(NodeLoad load, long networkBytes) {
    return new NodeReading(
        System.nanoTime(),
        System.currentTimeMillis(),
        metrics.commandCount(),
        system.getProcessCpuTime(),
        kernel.stolenNanos(),
        kernel.waited(),
        ResidentMemory.bytes(),
        kernel.memoryUsed(),
        collectingMillis(),
        disk.thread().syncCount(),
        disk.thread().workingNanos(),
        disk.errors().read(),
        networkBytes,
        loops.all().stream().map(NodeLoop::measure).mapToInt(each -> each.waiting()).sum(),
        load.loopLagMillis(),
        load.p99Millis());
  }

  /** Cycles of collectors that work beside the program stop nobody. */
  private static long collectingMillis() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(collector -> !collector.getName().endsWith("Cycles"))
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }
}
