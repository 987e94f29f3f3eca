package io.starling.node.control;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.health.FailureWatch;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.Function;

/** Marks this node as degraded while it is likely to fail, so that it is evacuated in time. */
final class HealthMonitor {
  private final NodeId self;
  private final PlacementReconciler placement;
  private final ControllerOutput output;
  private final FailureWatch watch;
  private FailureModel saved;

  HealthMonitor(
      ControllerSettings settings,
      FailureModel saved,
      PlacementReconciler placement,
      Function<NodeId, NodeLifecycle> lifecycles,
      ControllerOutput output) {
    this.self = settings.self();
    this.placement = placement;
    this.output = output;
    this.saved = saved;
    this.watch = new FailureWatch(self, settings.spread().replicas(), saved, lifecycles);
  }

  void measure(List<NodeHealth> samples, PastFailures past) {
    samples.forEach(sample -> watch.observe(sample, past));
  }

  HealthReport report() {
    return watch.own();
  }

  /** Compares the risks of all nodes, and starts or ends the evacuation of this one. */
  void forecast(List<NodeStatus> statuses, boolean paused, Now now) {
    boolean degraded =
        watch
            .evacuee(statuses, placement.away().keySet(), now.wallMillis() / 1000)
            .filter(self::equals)
            .isPresent();
    if (watch.model() != saved) {
      saved = watch.model();
      output.save(saved);
    }
    NodeLifecycle current = placement.own();
    NodeLifecycle next = next(current, degraded, paused);
    if (next != current) {
      placement.leave(next);
      output.degraded(
          next == NodeLifecycle.AILS, degraded && paused ? "moves are paused" : watch.signs());
    }
  }

  /** An operator's drain, shutdown or pause takes precedence over the prediction. */
  static NodeLifecycle next(NodeLifecycle current, boolean degraded, boolean paused) {
    if (current != NodeLifecycle.STAYS && current != NodeLifecycle.AILS) {
      return current;
    }
    return degraded && !paused ? NodeLifecycle.AILS : NodeLifecycle.STAYS;
  }
}
