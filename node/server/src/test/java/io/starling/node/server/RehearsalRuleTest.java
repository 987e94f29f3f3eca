package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Utilisation;
import io.starling.node.server.RehearsalRule.Situation;
import io.starling.node.server.RehearsalRule.Spare;
import java.util.List;
import org.junit.jupiter.api.Test;

class RehearsalRuleTest {
  private static final long GIB = 1L << 30;
  private static final Spare AMPLE = new Spare(GIB, GIB, GIB);
  private static final NodeReport BUSY = peer(3_000, 0.5f, NodeLifecycle.STAYS);

  private static NodeReport peer(float commands, float cpu, NodeLifecycle lifecycle) {
    return new NodeReport(
        new Endpoints("host", 1, 2, 3, 4, "zone"),
        new Utilisation(cpu, 0, 0, 0),
        commands,
        Holdings.NONE,
        lifecycle,
        LoadReport.UNKNOWN,
        new Reserve(0, 0),
        MovesReport.NONE,
        HealthReport.SOUND,
        List.of());
  }

  private static String obstacle(int roles, int underReplicated, NodeReport second, Spare spare) {
    return RehearsalRule.obstacle(
            new Situation(roles, underReplicated, List.of(BUSY, second), spare))
        .orElse("none");
  }

  @Test
  void paysOnlyForALargeShareOfLoadAndWithHalfACoreFree() {
    assertTrue(RehearsalRule.isWorthwhile(List.of(BUSY, BUSY), 0.5));
    assertFalse(RehearsalRule.isWorthwhile(List.of(BUSY, BUSY), 0.49));
    assertFalse(
        RehearsalRule.isWorthwhile(List.of(BUSY, peer(2_990, 0.5f, NodeLifecycle.STAYS)), 8));
    assertFalse(RehearsalRule.isWorthwhile(List.of(), 8));
  }

  @Test
  void doesNotRehearseWhenItIsNeeded() {
    assertEquals("none", obstacle(0, 0, BUSY, AMPLE));
    assertEquals("this node has a primary role", obstacle(1, 0, BUSY, AMPLE));
    assertEquals("segments lack copies", obstacle(0, 1, BUSY, AMPLE));
    for (NodeReport needy :
        List.of(peer(3_000, 0.9f, NodeLifecycle.STAYS), peer(3_000, 0.5f, NodeLifecycle.DRAINS))) {
      assertEquals("another node is overloaded or leaving", obstacle(0, 0, needy, AMPLE));
    }
  }

  @Test
  void doesNotRehearseOnASmallMachine() {
    for (Spare small :
        List.of(
            new Spare(GIB - 1, GIB, GIB),
            new Spare(GIB, GIB / 8, GIB),
            new Spare(GIB, GIB, GIB - 1))) {
      assertEquals("memory or disk space is short", obstacle(0, 0, BUSY, small));
    }
  }
}
