package io.starling.node.controlloop;

import com.sun.management.OperatingSystemMXBean;
import io.starling.node.control.migration.Clients;
import io.starling.node.control.pace.PaceSample;
import io.starling.node.loop.NodeLoop;
import io.starling.node.platform.IdleTime;
import io.starling.node.platform.MachineResources;
import io.starling.node.replication.throttle.HeartbeatDelays;
import io.starling.node.replication.throttle.MoveBucket;
import io.starling.node.settings.DurabilitySettings.Durability;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Measures copy traffic, idle CPU time and delays for the {@link MigrationThrottle}. */
final class PaceSensors {
  private static final Path ROOT = Path.of("/");

  /** Unless writes wait for syncs, clients feel them only during handovers. */
  private static final double BACKGROUND_SYNC_WEIGHT = 0.05;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final NodeParts node;
  private final Clients clients;
  private final MoveBucket bucket;
  private Counters previous;
  private double cores = MachineResources.cores();
  private double syncMillis;

  private record Counters(
      long copied, long cpuNanos, double idleSeconds, long syncs, long syncNanos) {}

  PaceSensors(NodeParts node, Clients clients, MoveBucket bucket) {
    this.node = node;
    this.clients = clients;
    this.bucket = bucket;
    this.previous = read(/* withIdleTime= */ false);
  }

  /**
   * @param seconds since the previous call
   */
  PaceSample sample(double seconds) {
    Counters now = read(/* withIdleTime= */ clients.arePresent());
    if (now.copied > previous.copied) {
      cores = MachineResources.cores(); // A quota can change while the node runs.
    }
    PaceSample sample =
        new PaceSample(
            seconds,
            (double) (now.copied - previous.copied),
            clients.arePresent(),
            clients.waitAt(node.disk().nodeId()),
            cores,
            Math.max(0, idleCores(now, seconds)),
            delays(now));
    previous = now;
    return sample;
  }

  private Counters read(boolean withIdleTime) {
    return new Counters(
        bucket.copiedBytes(),
        system.getProcessCpuTime(),
        withIdleTime ? IdleTime.seconds(ROOT) : Double.NaN,
        node.disk().thread().syncCount(),
        node.disk().thread().workingNanos());
  }

  /** Time is idle only if both the quota and the machine have it to spare. */
  private double idleCores(Counters now, double seconds) {
    double used = (now.cpuNanos - previous.cpuNanos) / 1e9 / seconds;
    double machineIdle = (now.idleSeconds - previous.idleSeconds) / seconds;
    return Double.isNaN(machineIdle) ? cores - used : Math.min(cores - used, machineIdle);
  }

  private PaceSample.Delays delays(Counters now) {
    double lag = 0;
    double heartbeat = 0;
    double majority = 0;
    for (NodeLoop loop : node.loops().all()) {
      lag = Math.max(lag, loop.takeLagMillis());
      HeartbeatDelays.Summary answers = loop.shard().heartbeats().take();
      heartbeat = Math.max(heartbeat, answers.slowestNanos() / 1e6);
      majority = Math.max(majority, answers.majorityNanos() / 1e6);
    }
    if (now.syncs > previous.syncs) {
      syncMillis = (now.syncNanos - previous.syncNanos) / 1e6 / (now.syncs - previous.syncs);
    }
    boolean awaited = node.settings().durability().durability() == Durability.SYNC;
    return new PaceSample.Delays(
        lag, awaited ? syncMillis : BACKGROUND_SYNC_WEIGHT * syncMillis, heartbeat, majority);
  }
}
