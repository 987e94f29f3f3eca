package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.arena.OwnDisks;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.process.ProcessClocks;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Where something goes wrong.
 *
 * @param load of clients
 * @param ground where nodes have disks of their own, if a fault needs that
 * @param victim number of the node that it happens to, from 0
 * @param random of everything that is left open
 */
public record Scene(
    Arena arena, Workload load, OwnDisks ground, int victim, SplittableRandom random) {
  ClusterUnderTest cluster() {
    return arena.cluster();
  }

  Operator operator() {
    return arena.operator();
  }

  ServerProcess node() {
    return cluster().processes().get(victim);
  }

  /** The other members, in an order that the seed says. */
  List<ServerProcess> others() {
    List<ServerProcess> others = new ArrayList<>(cluster().members());
    others.remove(node());
    Collections.shuffle(others, random);
    return others;
  }

  /** The same scene for another node. */
  Scene at(ServerProcess node) {
    int number = cluster().processes().indexOf(node);
    return new Scene(arena, load, ground, number, random);
  }

  IsolatedNetwork network() {
    return cluster()
        .network()
        .orElseThrow(() -> new IllegalStateException("the nodes are not in network namespaces"));
  }

  /** That of the node that it happens to. */
  OwnDisk disk() {
    String name = node().server().name();
    return ground
        .disk(name)
        .orElseThrow(() -> new IllegalStateException(name + " has no dedicated disk"));
  }

  /** Those that the node sees that it happens to. */
  ProcessClocks clocks() {
    return arena.clocks().of(node().pid());
  }

  /** Starts a node that does not run; one that does is left alone. */
  static void revive(ServerProcess node) throws IOException {
    if (!node.isRunning()) {
      node.start();
    }
  }
}
