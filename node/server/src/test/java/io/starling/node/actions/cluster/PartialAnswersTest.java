package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.actions.cluster.ClusterCalls.Missing;
import io.starling.node.actions.cluster.ClusterCalls.Replies;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.json.Json;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.CallResult.Status;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PartialAnswersTest {
  private static final NodeId GOOD = new NodeId(1L << 32, 1);
  private static final NodeId SILENT = new NodeId(2L << 32, 2);
  private static final NodeId DOWN = new NodeId(3L << 32, 3);

  private final CompletableFuture<CallResult> silence = new CompletableFuture<>();
  private final KnownConfigurations configurations = new KnownConfigurations(4, () -> 0);
  private final List<NodeId> called = new ArrayList<>();
  private final ClusterCalls calls =
      new ClusterCalls(
          (target, action, parameters) -> {
            called.add(target.nodeId());
            return target.nodeId().equals(SILENT)
                ? silence
                : CompletableFuture.completedFuture(new CallResult(Status.DONE, "7"));
          },
          () -> List.of(member(GOOD), member(SILENT)),
          () -> Set.of(DOWN),
          Runnable::run);

  private static Member member(NodeId id) {
    return new Member(id, 1, new PeerAddress("localhost", 1), 2, 3, 4, "zone");
  }

  @Test
  void aReadNamesTheNodesThatAreSilentOrDown() throws Exception {
    Replies<Integer> replies =
        calls
            .gather(calls.nodes(), PeerAction.MOVES, Map.of(), Integer.class)
            .get(30, TimeUnit.SECONDS);
    assertEquals(Map.of(GOOD, 7), replies.parts());
    assertEquals(
        List.of(
            new Missing(SILENT.toHex(), CallResult.NO_RESPONSE.text()),
            new Missing(DOWN.toHex(), "is down")),
        replies.missing());
  }

  @Test
  void aChangeWithoutAnswerIsReportedAsUnknownAndNotRepeated() {
    silence.complete(CallResult.NO_RESPONSE);
    Outcome outcome =
        new RoutedActions(calls, new Targets(calls, configurations)).onAll(PeerAction.PAUSE_MOVES);
    assertInstanceOf(Refused.class, outcome);
    assertTrue(
        outcome
            .text()
            .matches(
                "applied on 1 of 3 nodes: node "
                    + SILENT
                    + " .* unknown; node "
                    + DOWN
                    + " is down"),
        outcome::text);
    assertEquals(List.of(GOOD, SILENT), called);
  }

  @Test
  void theMapTakesLoadOnlyFromEachSegmentsPrimary() {
    List<NodeId> all = List.of(GOOD, SILENT, DOWN);
    for (int segment = 0; segment < 3; segment++) {
      configurations.learned(new Configuration(segment, 1, all.get(segment), all));
    }
    SegmentMap.Part part =
        new SegmentMap.Part(
            List.of(0, 1), List.of(5.0, 6.0), List.of(7L, 8L), List.of(1), List.of());
    SegmentMap.Report map =
        SegmentMap.merge(
            configurations, new SegmentLayout(4), List.of(GOOD, SILENT), Map.of(GOOD, part));
    assertEquals(List.of(0, 1, 2, -1), map.primary());
    assertEquals(List.of(5.0, -1.0, -1.0, -1.0), map.load());
    assertEquals(List.of(2, 3), map.closed());
  }

  @Test
  void theMapAddsTheReadsOfBackupsAlsoToTheLoadOfAnOlderPrimary() {
    List<NodeId> all = List.of(GOOD, SILENT, DOWN);
    configurations.learned(new Configuration(0, 1, GOOD, all));
    configurations.learned(new Configuration(1, 1, DOWN, all));
    SegmentMap.Part older =
        Json.readUnchecked(
            SegmentMap.Part.class, "{\"segments\":[0],\"load\":[5.0],\"bytes\":[7],\"closed\":[]}");
    List<SegmentMap.BackupReads> reads =
        List.of(new SegmentMap.BackupReads(0, 30), new SegmentMap.BackupReads(1, 40));
    SegmentMap.Part backup =
        Json.readUnchecked(
            SegmentMap.Part.class,
            Json.write(new SegmentMap.Part(List.of(), List.of(), List.of(), List.of(), reads)));
    SegmentMap.Report map =
        SegmentMap.merge(
            configurations,
            new SegmentLayout(4),
            List.of(GOOD, SILENT),
            Map.of(GOOD, older, SILENT, backup));
    assertEquals(List.of(35.0, -1.0, -1.0, -1.0), map.load());
  }

  @Test
  void aKeyThatHasMovedIsListedOnceAndDoesNotTrend() {
    HotKeyReport rising = new HotKeyReport("rising", 1, 50, 0, 5, 1);
    ClusterHotKeys.Report keys =
        ClusterHotKeys.merge(
            List.of(
                new HotKeysReport(
                    "a", List.of(rising, new HotKeyReport("moved", 0, 10, 0, 95, 1)), null),
                new HotKeysReport("b", List.of(new HotKeyReport("moved", 0, 90, 0, 5, 1)), null)));
    assertEquals(List.of(new HotKeyReport("moved", 0, 100, 0, 100, 1), rising), keys.hot());
    assertEquals(List.of(rising), keys.trending());
  }
}
