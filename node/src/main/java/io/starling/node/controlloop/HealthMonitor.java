package io.starling.node.controlloop;

import com.sun.management.OperatingSystemMXBean;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.NodeQuantity;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.health.FailureWatch;
import io.starling.node.control.health.HealthMeter;
import io.starling.node.control.health.HealthMeter.Levels;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.history.NodeReading;
import io.starling.node.load.NodeLoad;
import io.starling.node.platform.KernelFigures;
import io.starling.node.platform.ResidentMemory;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.MetadataStore;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node is about to fail. Then it is emptied while it can still hand over what it has,
 * and is given everything back when it is well again.
 *
 * <p>Thread rule: the control thread.
 */
public final class HealthMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
  private static final int HOURS_OF_ERRORS = 24;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final NodeId self;
  private final LoadHistoryStore book;
  private final PastFailures past;
  private final FailureWatch watch;
  private final HealthMeter meter;
  private final MetadataStore metadata;
  private FailureModel kept;

  /**
   * @param replicas members that a segment should have
   * @param leaveOf whether another node has said that it leaves
   */
  public HealthMonitor(
      DataDisk disk, int replicas, LoadHistoryStore book, Function<NodeId, NodeLifecycle> leaveOf) {
    this.self = disk.nodeId();
    this.book = book;
    this.metadata = disk.metadata();
    this.kept = RememberedFailures.model(metadata);
    this.past =
        RememberedFailures.update(metadata, disk.failedBefore(), System.currentTimeMillis() / 1000);
    this.watch = new FailureWatch(self, replicas, kept, leaveOf);
    this.meter = new HealthMeter(new KernelFigures(Path.of("/")).processors());
  }

  /**
   * Takes how this node is, once a second. It dies when its own limit is reached as when the
   * machine has nothing left.
   */
  public void observe(NodeReading now, NodeLoad load) {
    double memory = system.getTotalMemorySize();
    double own = memory > 0 ? ResidentMemory.ownBytes() / memory : 0;
    Levels levels =
        new Levels(
            Math.max(own, now.memoryUsed()), diskErrors(now.atMillis()), load.utilisation().disk());
    watch.observe(meter.take(now, levels), past.at(now.atMillis() / 1000));
  }

  /** How often the disk failed within a day, or gave something back damaged. */
  private double diskErrors(long nowMillis) {
    LoadHistory<NodeQuantity> history = book.ofNode();
    double errors = 0;
    if (!history.isEmpty()) {
      long hour = Resolution.HOUR.cellAt(nowMillis);
      for (int i = 0; i < HOURS_OF_ERRORS; i++) {
        errors += history.amount(Resolution.HOUR, NodeQuantity.DISK_ERRORS, hour - i);
      }
    }
    return errors;
  }

  /** What this node tells of its health. */
  public HealthReport report() {
    return watch.own();
  }

  /**
   * Leaves, or stays again, if that is what all nodes come to.
   *
   * @param paused whether an operator wants nothing to move
   */
  public void steer(
      PlacementReconciler reconciler, List<NodeStatus> statuses, boolean paused, long nowMillis) {
    boolean ails =
        watch
            .evacuee(statuses, reconciler.away().keySet(), nowMillis / 1000)
            .filter(self::equals)
            .isPresent();
    if (watch.model() != kept) {
      kept = watch.model();
      RememberedFailures.keep(metadata, kept);
    }
    NodeLifecycle own = reconciler.own();
    NodeLifecycle next = next(own, ails, paused);
    if (next == own) {
      return;
    }
    if (next == NodeLifecycle.AILS) {
      LOG.warn("this node is likely to fail ({}): its segments go to the others", watch.signs());
    } else {
      LOG.info("this node takes segments again ({})", ails ? "moves are paused" : watch.signs());
    }
    reconciler.leave(next);
  }

  /** What an operator says goes first: that a node leaves, and that nothing moves. */
  static NodeLifecycle next(NodeLifecycle own, boolean ails, boolean paused) {
    if (own != NodeLifecycle.STAYS && own != NodeLifecycle.AILS) {
      return own;
    }
    return ails && !paused ? NodeLifecycle.AILS : NodeLifecycle.STAYS;
  }
}
