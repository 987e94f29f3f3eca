package io.starling.node.server;

import com.sun.management.OperatingSystemMXBean;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.kernel.MemoryQuota;
import io.starling.node.platform.IdleTime;
import io.starling.node.platform.MachineResources;
import io.starling.node.platform.ResidentMemory;
import io.starling.node.server.RehearsalRule.Situation;
import io.starling.node.server.RehearsalRule.Spare;
import io.starling.storage.id.NodeId;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads from a running node what its {@link Rehearsal} depends on. */
final class RehearsalHost implements Rehearsal.Host {
  private static final Duration LATE = Duration.ofMillis(100);

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final NodeParts parts;
  private final ControlPlane control;
  private final long startNanos = System.nanoTime();
  private final double freeSecondsAtStart;

  RehearsalHost(NodeParts parts, ControlPlane control) {
    this.parts = parts;
    this.control = control;
    this.freeSecondsAtStart = freeSeconds();
  }

  /** The CPU time that other processes have left; NaN if the system does not report it. */
  private double freeSeconds() {
    return IdleTime.seconds(Path.of("/")) + system.getProcessCpuTime() / 1e9;
  }

  @Override
  public boolean isWorthwhile() {
    double free = (freeSeconds() - freeSecondsAtStart) / ((System.nanoTime() - startNanos) / 1e9);
    double cores = parts.settings().process().withinRequest(MachineResources.cores());
    return RehearsalRule.isWorthwhile(peers(), Double.isNaN(free) ? cores : Math.min(cores, free));
  }

  @Override
  public boolean isSettled() {
    return control.picture().obstacles().isEmpty()
        && peers().size() == parts.liveNodes().size() - 1;
  }

  @Override
  public Optional<String> obstacle() {
    return RehearsalRule.obstacle(
        new Situation(
            parts.configurations().primariesOf(parts.disk().nodeId()),
            control.picture().underReplicated(),
            peers(),
            spare()));
  }

  @Override
  public boolean isLate() {
    long now = System.nanoTime();
    return parts.loops().all().stream().anyMatch(loop -> loop.measure().showsStall(LATE, now));
  }

  private List<NodeReport> peers() {
    List<NodeId> live = parts.liveNodes();
    return control.loop().controller().input().statuses().stream()
        .filter(status -> live.contains(status.nodeId()))
        .filter(status -> !status.nodeId().equals(parts.disk().nodeId()))
        .map(NodeStatus::report)
        .toList();
  }

  private Spare spare() {
    Runtime heap = Runtime.getRuntime();
    return new Spare(
        MemoryQuota.bytes() - ResidentMemory.read().bytes(),
        heap.maxMemory() - heap.totalMemory() + heap.freeMemory(),
        parts.disk().freeBytes());
  }
}
