package io.starling.node.control.migration;

import io.starling.storage.id.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;

final class FakeClients implements Clients {
  final TreeSet<NodeId> waitingAt = new TreeSet<>();
  final TreeSet<Integer> waitingFor = new TreeSet<>();
  final TreeMap<Integer, Double> work = new TreeMap<>();
  final TreeSet<NodeId> busy = new TreeSet<>();
  boolean present;

  @Override
  public boolean keepBusy(NodeId node) {
    return busy.contains(node);
  }

  @Override
  public boolean arePresent() {
    return present;
  }

  @Override
  public boolean waitAt(NodeId node) {
    return waitingAt.contains(node);
  }

  @Override
  public boolean waitFor(int segment) {
    return waitingFor.contains(segment);
  }

  @Override
  public double workOf(int segment) {
    return work.getOrDefault(segment, 0.0);
  }
}
