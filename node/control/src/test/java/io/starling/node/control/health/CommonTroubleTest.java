package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Waits;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Stamp;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Three nodes of one machine watch each other, and hear of the others what was two seconds ago. */
class CommonTroubleTest {
  private static final int NODES = 3;
  private static final int SECONDS_OF_NEWS = 2;

  private final TreeMap<NodeId, FailureWatch> watches = new TreeMap<>();
  private final List<List<NodeStatus>> told = new ArrayList<>();
  private int second;

  CommonTroubleTest() {
    for (int i = 1; i <= NODES; i++) {
      NodeId node = new NodeId(0, i);
      watches.put(
          node, new FailureWatch(node, NODES, FailureModel.UNTAUGHT, other -> NodeLifecycle.STAYS));
    }
  }

  /** Lets a second pass; answers the nodes that leave. */
  private List<NodeId> pass(int... diskMillis) {
    List<NodeStatus> now = new ArrayList<>();
    watches.forEach((node, watch) -> {
      int millis = diskMillis[(int) node.low() - 1];
      watch.observe(new NodeHealth(Waits.NONE, 0, 0.3, 0, millis, 0, 0.4, 5, 0), PastFailures.NONE);
      HealthReport health = watch.own();
      now.add(Neighbours.status(node, new Stamp(1, second), NodeLifecycle.STAYS, health));
    });
    told.add(now);
    List<NodeStatus> heard = told.get(Math.max(0, second - SECONDS_OF_NEWS));
    second++;
    return watches.entrySet().stream()
        .filter(each ->
            each.getValue()
                .evacuee(heard, List.of(), Neighbours.BEGIN + second)
                .filter(each.getKey()::equals)
                .isPresent())
        .map(each -> each.getKey())
        .toList();
  }

  /** It shows in one after the other, as each measures by itself. */
  @Test
  void nobodyLeavesWhenTheDiskOfAllGetsSlow() {
    for (int passed = 0; passed < 600; passed++) {
      List<NodeId> leaving =
          pass(passed < 60 ? 5 : 3_000, passed < 63 ? 5 : 2_000, passed < 66 ? 5 : 2_500);
      assertEquals(List.of(), leaving, "after " + passed + " s");
    }
    assertTrue(watches.firstEntry().getValue().own().risk() > 0.5, "the test tests nothing");
  }

  /** The risk falls slowly, and not everywhere as fast: that is no reason to begin. */
  @Test
  void nobodyLeavesWhenItIsOver() {
    for (int passed = 0; passed < 100; passed++) {
      assertEquals(List.of(), pass(3_000, 400, 400));
    }
    for (int passed = 0; passed < 900; passed++) {
      assertEquals(List.of(), pass(5, 5, 5), "after " + passed + " s");
    }
  }
}
