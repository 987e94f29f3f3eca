package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.balance.Reason.Kind;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlacementLogTest {
  private static final List<NodeId> NODES =
      List.of(
          new NodeId(1L << 32, 1),
          new NodeId(2L << 32, 2),
          new NodeId(3L << 32, 3),
          new NodeId(4L << 32, 4));
  private static final NodeId SELF = NODES.getFirst();

  private final List<NodeId> live = new ArrayList<>(NODES);
  private final KnownConfigurations configurations = new KnownConfigurations(8, () -> 0);
  private final DecisionLog log = new DecisionLog();
  private final PlacementReconciler placement =
      new PlacementReconciler(
          SELF,
          3,
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          configurations,
          () ->
              live.stream()
                  .map(id -> new Member(id, 1, new PeerAddress("localhost", 1), 2, 3, 4, "zone"))
                  .toList(),
          node -> NodeLifecycle.STAYS,
          node -> Duration.ZERO,
          TreeMap::new);
  private final PlacementLog placementLog =
      new PlacementLog(SELF, 3, log, placement, configurations, List::of, node -> Optional.empty());
  private long second;

  private void start(int copies) {
    for (int segment = 0; segment < 8; segment++) {
      configurations.learned(new Configuration(segment, 1, SELF, NODES.subList(0, copies)));
    }
    run();
  }

  private void run() {
    List<SegmentSnapshot> segments =
        configurations.all().stream()
            .map(each ->
                new SegmentSnapshot(
                    each, true, true, true, true, true, false, false, 0, 0, 0, List.of(), List.of(),
                    null))
            .toList();
    for (int round = 0; round < 20; round++) {
      TreeMap<Integer, MigrationRequest> required = new TreeMap<>();
      placement
          .run(++second * 1_000_000_000)
          .forEach((segment, target) ->
              required.put(segment, new MigrationRequest(target, MoveKind.FILL, 0)));
      placementLog.observe(segments, required, 0);
    }
  }

  private List<String> logged() {
    return log.entries().stream()
        .map(entry -> entry.what() + ": " + entry.reason().sentence())
        .toList();
  }

  @Test
  void logsMissingCopiesOnce() {
    start(1);
    assertEquals(
        List.of("replicates 8 segments: The replica count is 1 and should be 3."), logged());
  }

  @Test
  void namesTheNodeThatIsDown() {
    start(3);
    live.remove(1);
    run();
    assertEquals(
        List.of(
            "moves 8 segments off node 00000002: Node 00000002 has been down for 10 s, with 8 copies and 0 primary roles still assigned to it."),
        logged());
  }

  @Test
  void distinguishesEvacuationDrainAndShutdown() {
    start(3);
    for (NodeLifecycle lifecycle :
        List.of(NodeLifecycle.AILS, NodeLifecycle.DRAINS, NodeLifecycle.STOPS)) {
      placement.leave(lifecycle);
      run();
    }
    assertEquals(
        List.of(Kind.EVACUATION, Kind.DRAIN, Kind.SHUTDOWN),
        log.entries().stream().map(entry -> entry.reason().kind()).toList());
  }
}
