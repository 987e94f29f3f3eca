package io.starling.node.server;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AgentPort;
import io.starling.node.admin.WeightReport;
import io.starling.node.control.Controller;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.load.NodeLoad;
import io.starling.node.status.ClusterPicture;
import io.starling.node.weight.Availability;
import io.starling.node.weight.NodeWeight;
import io.starling.node.weight.WeightSignals;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Feeds the {@link NodeWeight}, and serves it to the agent port, admin API and metrics. */
final class WeightService implements AdminAction, AutoCloseable {
  private final NodeParts parts;
  private final Controller controller;
  private final ClusterPicture picture;

  /** Null until the client ports are open. */
  private volatile @Nullable NodeWeight weight;

  private volatile @Nullable AgentPort agent;

  WeightService(NodeParts parts, Controller controller, ClusterPicture picture) {
    this.parts = parts;
    this.controller = controller;
    this.picture = picture;
  }

  /** Call once the client ports are open. */
  void open() throws IOException {
    weight = new NodeWeight(parts.settings().balance().warmUp(), System.nanoTime());
    var network = parts.settings().network();
    if (network.agentPort() != 0) {
      agent =
          AgentPort.listen(
              new InetSocketAddress(network.bind(), network.agentPort()),
              parts.eventLoops(),
              () -> read(/* forBalancer= */ true).percent());
    }
  }

  /** Runs on the control thread. */
  void tick() {
    NodeWeight current = weight;
    long now = System.nanoTime();
    if (current != null && current.isDue(now)) {
      NodeLoad load = controller.load().load();
      double utilisation =
          WeightSignals.peakUtilisation(load.capacity(), load.used(), load.ahead());
      current.update(
          new WeightSignals(utilisation, controller.health().risk(), picture.reachableFraction()),
          availability(),
          now);
    }
  }

  int percent() {
    return read(/* forBalancer= */ false).percent();
  }

  @Override
  public Outcome perform(Map<String, String> parameters) {
    NodeWeight.Reading reading = read("true".equals(parameters.get("balancer")));
    String state = reading.availability().name().toLowerCase(Locale.ROOT);
    return new Outcome.Done(
        new WeightReport(parts.metadata().id().toString(), reading.percent(), state).toJson());
  }

  /** Reports drain from now on, and returns how long load balancers need to notice. */
  Duration announceStop() {
    NodeWeight current = weight;
    return current == null ? Duration.ZERO : current.stop(System.nanoTime());
  }

  @Override
  public void close() {
    AgentPort listening = agent;
    if (listening != null) {
      listening.close();
    }
  }

  private NodeWeight.Reading read(boolean forBalancer) {
    NodeWeight current = weight;
    if (current == null) {
      return new NodeWeight.Reading(Availability.STARTING, 0);
    }
    return forBalancer
        ? current.poll(availability(), System.nanoTime())
        : current.read(availability());
  }

  private Availability availability() {
    PlacementReconciler placement = controller.placement();
    return Availability.of(
        placement.isInMaintenance() ? NodeLifecycle.DRAINS : placement.own(),
        parts.liveNodes().stream().anyMatch(node -> !placement.leaveOf(node).isLeaving()));
  }
}
