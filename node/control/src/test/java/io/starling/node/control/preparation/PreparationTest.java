package io.starling.node.control.preparation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.preparation.EventSegment.Cores;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.events.SlotChange;
import io.starling.node.load.RequestPrices;
import io.starling.node.load.RequestRate;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreparationTest {
  private static final long MEGABYTE = 1_000_000;

  private static NodeId node(int number) {
    return new NodeId(number, number);
  }

  /** Idle nodes of one core, of which the first leads all segments and three hold them. */
  private static Preparation prepare(
      int nodes, int segments, double primaryCores, double backupCores) {
    List<NodeView<NodeId>> views =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i ->
                new NodeView<>(
                    node(i),
                    "zone " + i,
                    new ResourceVector(1, 0, 1e12, 0, 0),
                    ResourceVector.ZERO,
                    1e12,
                    true,
                    false,
                    0,
                    0,
                    0,
                    0))
            .toList();
    List<NodeId> members = views.stream().limit(3).map(NodeView::id).toList();
    Cores each = new Cores(primaryCores / segments, backupCores / segments);
    List<EventSegment> changed =
        IntStream.range(0, segments)
            .mapToObj(i -> new EventSegment(i, node(1), members, 10 * MEGABYTE, Cores.NONE, each))
            .toList();
    return Preparation.of(
        new Preparation.Cluster(Policy.of(Strategy.BALANCED), 3, views, MEGABYTE),
        changed,
        new ResourceVector(primaryCores + (members.size() - 1) * backupCores, 0, 0, 0, 0));
  }

  @Test
  void nothingMovesForALoadBelowTheThreshold() {
    Preparation plan = prepare(3, 12, 0.6, 0);
    assertEquals(0, plan.roles() + plan.copies() + plan.noticeSeconds());
    assertEquals(0.6, plan.busiestAfter());
  }

  @Test
  void readsAreSpreadByPassingRoles() {
    Preparation plan = prepare(3, 12, 1.2, 0);
    assertEquals(8, plan.roles());
    assertEquals(0, plan.copies());
    assertEquals(1.2, plan.busiestBefore());
    assertEquals(0.4, plan.busiestAfter());
    assertEquals(15, plan.noticeSeconds());
    assertEquals(2, plan.nodesNeeded());
  }

  @Test
  void writesNeedCopiesWhichTakeTheirBytesAtTheCopyRate() {
    Preparation plan = prepare(6, 12, 1.2, 0.9);
    assertTrue(plan.copies() >= 6 && plan.busiestAfter() <= 0.75, plan.toString());
    assertEquals(plan.copies() * 10L * MEGABYTE, plan.bytes());
    long deciding = plan.seconds() - 10L * plan.copies();
    assertTrue(deciding >= 6 && deciding <= 18, plan.toString());
    assertEquals(plan.seconds() + 20, plan.noticeSeconds());
  }

  @Test
  void countsTheNodesForTheLoadOfAllCopies() {
    Preparation plan = prepare(3, 12, 2, 1.2);
    assertEquals(3, plan.nodes());
    assertEquals(6, plan.nodesNeeded());
    assertEquals(0, plan.copies());
  }

  @Test
  void aSingleNodeSufficesOrNeedsPeersThatAlsoTakeTheWrites() {
    assertEquals(1, prepare(1, 12, 0.7, 0.5).nodesNeeded());
    assertEquals(3, prepare(1, 12, 1, 0.6).nodesNeeded());
  }

  @Test
  void aSegmentThatNoNodeCanServeStays() {
    Preparation plan = prepare(6, 1, 1.5, 0);
    assertEquals(0, plan.roles() + plan.copies());
    assertEquals(1.5, plan.heaviestSegment());
  }

  @Test
  void givesUpOnThousandsOfSmallCopiesAndSaysSo() {
    Preparation plan = prepare(6, 16_384, 0.9, 0.9);
    assertFalse(plan.complete(), plan.toString());
    assertTrue(plan.copies() > 0, plan.toString());
  }

  @Test
  void aFactorMultipliesOnlyTheLoadThatNoRunningEventExplains() {
    Slots slots = new Slots(0, 99);
    RequestRate rate = new RequestRate(20_000, 0);
    double half = RequestPrices.TYPICAL.use(rate).here().cpu() / 2;
    LoadProjection projection =
        new LoadProjection(
            List.of(new SlotChange(slots, 2, rate)),
            List.of(new SlotChange(slots, 6, rate.times(2))),
            RequestPrices.TYPICAL);
    Cores then =
        projection.project(new Cores(0.2 + half, 0), List.of(new SegmentLayout.Range(50, 200, 0)));
    assertEquals(0.6 + 2 * half, then.asPrimary(), 1e-9);
    assertEquals(0, then.asBackup());
  }
}
