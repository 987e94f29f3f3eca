package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Four nodes with a memory and a disk of 100 bytes each; there are to be three at least. */
class ScaleAdviceTest {
  private static final NodeSettings SETTINGS =
      NodeSettings.from(
          SettingSources.of(
              Map.of(Setting.DATA, "data", Setting.NODE_THRESHOLD, "80"),
              Map.of(),
              SettingsFile.empty()));

  /**
   * How many nodes are wanted.
   *
   * @param disk that is used on each, by whomever
   * @param copies of that, the part of the node's own
   */
  private static int wanted(EvictionPolicy policy, double memory, double disk, long copies)
      throws IOException {
    LoadReport load =
        new LoadReport(
            new Resources(4, 100, 100, 1_000),
            new Resources(0.1, memory, disk, 1),
            Resources.NONE,
            0,
            0);
    NodeReport report =
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, "zone"),
            Utilisation.IDLE,
            0,
            new Holdings(copies, 0, 0, 0, 0, 0),
            NodeLifecycle.STAYS,
            load,
            Reserve.NONE,
            MovesReport.NONE,
            HealthReport.SOUND,
            List.of());
    List<NodeStatus> statuses =
        IntStream.range(0, 4)
            .mapToObj(node -> new NodeStatus(new NodeId(0, node), new Stamp(1, 1), report))
            .toList();
    ScaleAdvice advice =
        new ScaleAdvice(() -> statuses, SETTINGS, () -> new MemoryLimit(100, policy));
    Done done = assertInstanceOf(Done.class, advice.perform(Map.of()));
    return ((Number) JSON.std.mapFrom(done.text()).get("wanted")).intValue();
  }

  @Test
  void aFullMemoryCallsForMoreNodesButNotThatOfACache() throws IOException {
    assertEquals(5, wanted(EvictionPolicy.NOEVICTION, 99, 1, 1), "80 % may be used");
    assertEquals(3, wanted(EvictionPolicy.ALLKEYS_LRU, 99, 1, 1));
  }

  @Test
  void whatElseIsOnTheDisksCallsForNoNodes() throws IOException {
    assertEquals(3, wanted(EvictionPolicy.NOEVICTION, 1, 90, 2));
    assertEquals(5, wanted(EvictionPolicy.NOEVICTION, 1, 95, 92));
  }
}
