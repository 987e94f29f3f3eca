package io.starling.node.controlloop;

import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceLimit;
import io.starling.gossip.status.PaceReport;
import io.starling.node.admin.ScaleReport;
import io.starling.node.control.Controller;
import io.starling.node.control.maintenance.MaintenanceStatus;
import io.starling.node.control.pace.MovePacer;
import io.starling.node.control.pace.PaceLimits;
import io.starling.node.control.pace.PaceSample;
import io.starling.node.control.pace.PaceView;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.throttle.MoveBucket;
import io.starling.node.settings.BalanceSettings;
import io.starling.node.settings.MoveSettings;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link MovePacer} on the control thread, and applies its rate to all loops. */
public final class MigrationThrottle {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationThrottle.class);

  /** Gossip causes additional ticks, between which the kernel's counters hardly change. */
  private static final long SAMPLE_NANOS_MIN = Duration.ofMillis(200).toNanos();

  private static final long WARNING_NANOS = Duration.ofMinutes(1).toNanos();

  /** A copy that waits while its target takes another source's looks stalled for a shorter time. */
  private static final long LATE_NANOS = Duration.ofSeconds(20).toNanos();

  private static final int SAMPLES_PER_PLAN = 4;

  private final NodeParts node;
  private final Controller controller;
  private final MoveBucket bucket = new MoveBucket();
  private final PaceSensors sensors;
  private final MovePacer pacer;
  private final AtomicReference<MoveSettings> settings;
  private volatile double fillSeconds = Double.POSITIVE_INFINITY;
  private long sampledAtNanos = System.nanoTime();
  private long warnAtNanos = sampledAtNanos;
  private long onTimeAtNanos = sampledAtNanos;
  private long samples;
  private boolean wasMoving;

  MigrationThrottle(NodeParts node, Controller controller) {
    BalanceSettings balance = node.settings().balance();
    this.node = node;
    this.controller = controller;
    this.settings = new AtomicReference<>(balance.moves());
    this.sensors = new PaceSensors(node, controller.clients(), bucket);
    this.pacer =
        new MovePacer(
            node.disk().nodeId(), node.metadata().lease(), balance.policy().nodeThreshold());
    pacer.register(controller.learned());
    bucket.limit((double) balance.moves().bandwidth(), Double.POSITIVE_INFINITY);
    node.loops().all().forEach(loop -> loop.run(() -> loop.shard().shareMoves(bucket)));
  }

  /** The settings in force. Thread-safe. */
  public MoveSettings settings() {
    return Objects.requireNonNull(settings.get());
  }

  /** Changes the settings from the next tick on. Thread-safe. */
  public void change(UnaryOperator<MoveSettings> change) {
    settings.updateAndGet(change);
  }

  /** Takes the latest scaling advice. Thread-safe. */
  public void advised(ScaleReport advice) {
    boolean needsAll = advice.needed() >= advice.nodes() && advice.needed() > advice.replicas();
    fillSeconds =
        needsAll
            ? Math.max(
                Objects.requireNonNullElse(advice.fillSeconds(), 0L).doubleValue(),
                advice.leadSeconds() / 2.0)
            : Double.POSITIVE_INFINITY;
  }

  /** Called on every tick. */
  void run(Now now) {
    long nanos = System.nanoTime();
    if (nanos - sampledAtNanos < SAMPLE_NANOS_MIN) {
      return;
    }
    MoveSettings current = settings();
    controller.maintenance().limit(current.plannedBytesPerSecond());
    PaceLimits limits =
        new PaceLimits(
            (double) current.bandwidthMin(), (double) current.bandwidth(), current.repairGoal());
    PaceSample sample = sensors.sample((nanos - sampledAtNanos) / 1e9);
    double rate = pacer.next(sample, limits);
    sampledAtNanos = nanos;
    boolean moving = controller.mover().hasMovesOut();
    if (samples++ % SAMPLES_PER_PLAN == 0 || moving != wasMoving) {
      pacer.plan(view(now), limits);
      controller.mover().require(pacer.requiredRate(limits));
    }
    wasMoving = moving;
    bucket.limit(rate, pacer.targetCeiling());
    PaceReport report = pacer.report(limits, controller.mover().isYielding());
    controller.migrations().paced(report);
    if (report.limit() != PaceLimit.NONE) {
      LOG.debug("Moves may copy {} bytes/s ({}) after {}", (long) rate, report.limit(), sample);
    }
    onTimeAtNanos = report.isLate() ? onTimeAtNanos : nanos;
    if (nanos - onTimeAtNanos >= LATE_NANOS && nanos - warnAtNanos >= 0) {
      warnAtNanos = nanos + WARNING_NANOS;
      LOG.warn(
          "Moves are expected to miss their {} deadline in {} s, with {} bytes left; see `starling status`",
          report.deadline().cause().name().toLowerCase(Locale.ROOT),
          Math.round(report.deadline().seconds()),
          report.remainingBytes());
    }
  }

  private PaceView view(Now now) {
    TreeMap<NodeId, NodeReport> reports = new TreeMap<>();
    controller.input().statuses().forEach(status -> reports.put(status.nodeId(), status.report()));
    reports.keySet().retainAll(new TreeSet<>(node.liveNodes()));
    TreeMap<NodeId, Double> windows = new TreeMap<>();
    for (MaintenanceStatus status : controller.maintenance().statuses()) {
      windows.put(status.window().node(), (status.window().fromMillis() - now.wallMillis()) / 1e3);
    }
    return new PaceView(
        controller.mover().wantedCopies(),
        controller.migrations().moves(),
        reports,
        node.configurations().bySegment(),
        windows,
        fillSeconds);
  }
}
