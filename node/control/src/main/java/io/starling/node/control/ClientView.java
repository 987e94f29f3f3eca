package io.starling.node.control;

import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.migration.Clients;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the controller knows of the clients, for its moves. */
final class ClientView implements Clients {

  /** Clients that wait this long send little because of it, and still count as present. */
  private static final double SLOW_MILLIS = 50;

  /** Clients that pause for fewer measures are not taken for gone. */
  private static final int PRESENT_MEASURES = 3;

  private final ControllerInput input;
  private final LoadMonitor load;
  private final Balancer balancer;
  private final TreeMap<Integer, Double> work = new TreeMap<>();
  private final Set<NodeId> busy = new TreeSet<>();
  private int presentFor;

  ClientView(ControllerInput input, LoadMonitor load, Balancer balancer) {
    this.input = input;
    this.load = load;
    this.balancer = balancer;
  }

  /** Call it after each measure. Writes also wait for a node that has no clients of its own. */
  void measured() {
    double commands =
        input.statuses().stream().mapToDouble(each -> each.report().operationsPerSecond()).sum();
    boolean present =
        Math.max(commands, load.commandsPerSecond()) >= COMMANDS_MIN
            || load.load().p99Millis() >= SLOW_MILLIS;
    presentFor = present ? PRESENT_MEASURES : Math.max(0, presentFor - 1);
    work.clear();
    busy.clear();
    for (NodeStatus status : input.statuses()) {
      if (status.report().utilisation().cpu() > balancer.policy().nodeThreshold()) {
        busy.add(status.nodeId());
      }
    }
  }

  @Override
  public boolean arePresent() {
    return presentFor > 0;
  }

  @Override
  public boolean waitAt(NodeId node) {
    return input.hasWaitingClients(node);
  }

  @Override
  public boolean keepBusy(NodeId node) {
    return busy.contains(node);
  }

  @Override
  public boolean waitFor(int segment) {
    return balancer.isUrgent(segment);
  }

  @Override
  public double workOf(int segment) {
    if (work.isEmpty() && arePresent()) {
      for (SegmentLoad each : load.load().segments()) {
        work.put(each.segment(), each.latest().here());
      }
    }
    return work.getOrDefault(segment, 0.0);
  }
}
