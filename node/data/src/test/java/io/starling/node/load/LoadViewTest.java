package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Utilisation;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadViewTest {
  private static NodeReport report(double cores, int primaries, int copies) {
    return new NodeReport(
        new Endpoints("host", 1, 2, 3, 4, "zone"),
        Utilisation.IDLE,
        0,
        new Holdings(0, 0, primaries, copies, 0, 0),
        NodeLifecycle.STAYS,
        new LoadReport(
            new Resources(cores, 1_000, 2_000, 3_000),
            new Resources(1.5, 10, 20, 40),
            new Resources(0.5, 10, 20, 30),
            0,
            0),
        Reserve.NONE,
        MovesReport.NONE,
        HealthReport.SOUND,
        List.of());
  }

  private static LoadView view(NodeReport small, NodeReport large) {
    return new LoadView(List.of(small, large), /* memoryCounts= */ true);
  }

  @Test
  void tellsCapacityAndLoadAsTheyWereReported() {
    NodeReport small = report(2, 0, 0);
    NodeReport large = report(6, 0, 0);
    LoadView view = view(small, large);
    assertEquals(new ResourceVector(6, 1_000, 2_000, 3_000, 0), view.capacity(large));
    assertEquals(new ResourceVector(0.5, 10, 20, 30, 0), view.load(small));
  }

  @Test
  void usesATenthOfThePresenceOfANodeWithItsFairShare() {
    NodeReport small = report(2, 4, 10);
    NodeReport large = report(6, 12, 30);
    LoadView view = view(small, large);
    assertEquals(22, view.load(small).presence());
    assertEquals(220, view.capacity(small).presence());
    assertEquals(66, view.load(large).presence());
    assertEquals(660, view.capacity(large).presence());
  }

  @Test
  void sharesEquallyWhatNobodyHasCoresFor() {
    NodeReport small = report(0, 1, 1);
    NodeReport large = report(0, 0, 0);
    LoadView view = view(small, large);
    assertEquals(view.capacity(small).presence(), view.capacity(large).presence());
  }

  @Test
  void aPrimaryIsMorePresentThanABackup() {
    SegmentUse use =
        new SegmentUse(Demand.NONE, new Resources(1, 2, 3, 4), new Resources(0.5, 2, 3, 1));
    SegmentLoad segment =
        new SegmentLoad(7, true, 1, 2, KeyShares.NONE, 0, List.of(), use, use, List.of());
    assertEquals(new ResourceVector(1, 2, 3, 4, 4), LoadView.asPrimary(segment));
    assertEquals(new ResourceVector(0.5, 2, 3, 1, 1), LoadView.asBackup(segment));
  }
}
