package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MajorityTimeTest {
  private final MajorityTime time = new MajorityTime(id(1));

  private double lagMillis;

  private static NodeId id(int low) {
    return new NodeId(0, low);
  }

  private int measure(int replicas, Map<NodeId, Integer> distances, boolean busy) {
    List<NodeId> members =
        IntStream.rangeClosed(1, replicas).mapToObj(MajorityTimeTest::id).toList();
    time.observe(List.of(new Configuration(0, 1, id(1), members)), distances, busy, lagMillis);
    return time.millis();
  }

  @Test
  void theLastMemberOfTheNearestMajorityCounts() {
    Map<NodeId, Integer> distances = Map.of(id(2), 70, id(3), 2, id(4), 30, id(5), 90);
    assertEquals(30, measure(5, distances, false));
    assertEquals(2, measure(3, distances, false));
    assertEquals(1, measure(1, distances, false));
  }

  @Test
  void aDelayThatTheNodesOwnLagExplainsCountsOnlyIfItLasts() {
    lagMillis = 200;
    for (int second = 1; second < 60; second++) {
      assertEquals(0, measure(3, Map.of(id(2), 40, id(3), 40), false));
    }
    assertEquals(40, measure(3, Map.of(id(2), 40, id(3), 40), false));
  }

  @Test
  void anAbsentMemberChangesNothing() {
    assertEquals(0, measure(3, Map.of(id(3), 40), false));
    assertEquals(2, measure(3, Map.of(id(2), 2, id(3), 40), false));
    assertEquals(2, measure(3, Map.of(id(3), 40), false));
  }

  @Test
  void itRisesOnlyClearlyAndNotWhileTheNodeIsBusy() {
    assertEquals(8, measure(3, Map.of(id(2), 8, id(3), 40), false));
    assertEquals(8, measure(3, Map.of(id(2), 10, id(3), 40), false));
    assertEquals(8, measure(3, Map.of(id(2), 30, id(3), 40), true));
    assertEquals(30, measure(3, Map.of(id(2), 30, id(3), 40), false));
  }
}
