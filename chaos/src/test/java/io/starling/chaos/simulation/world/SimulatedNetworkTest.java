package io.starling.chaos.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SimulatedNetworkTest {
  @Test
  void aConnectionDeliversNothingBehindALostMessage() {
    EventQueue queue = new EventQueue(new Digest());
    SimulatedNetwork network = new SimulatedNetwork(queue, new SplittableRandom(1), 2);
    List<String> seen = new ArrayList<>();
    for (String name : List.of("first", "second")) {
      network.carryConnected(0, 1, () -> seen.add(name), () -> seen.add("lost " + name));
    }
    network.setCut(0, 1, true);
    queue.step();
    network.setCut(0, 1, false);
    network.carryConnected(0, 1, () -> seen.add("third"), () -> seen.add("lost third"));
    queue.step();
    queue.step();
    assertEquals(List.of("lost first", "third"), seen);
  }
}
