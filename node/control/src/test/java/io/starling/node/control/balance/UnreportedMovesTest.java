package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.Move.PassRole;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

class UnreportedMovesTest {
  private static final long SECOND = 1_000_000_000;
  private static final NodeId TARGET = new NodeId(0, 2);

  @Test
  void aMoveCountsOnceWhileTheSmoothedLoadOfItsTargetCatchesUp() {
    ResourceVector before = cores(1, 2);
    ResourceVector moved = cores(1, 3);
    CalmLoads calm = new CalmLoads();
    UnreportedMoves unreported = new UnreportedMoves();
    unreported.add(
        new PendingDecision(
            new PassRole<>(0, TARGET),
            new Configuration(0, 1, World.id(1), World.ids(1, 2, 3)),
            null,
            TARGET,
            new Correction(TARGET, moved, moved),
            0),
        Outlook.ZERO,
        0);

    for (long second = 0; second < 120; second++) {
      ResourceVector told = second < 3 ? before : before.plus(moved);
      ResourceVector seen = calm.take(TARGET, told, second * SECOND);
      for (UnreportedMoves.Completed move : unreported.at(second * SECOND)) {
        seen = seen.plus(move.correction(second * SECOND).borne());
      }
      assertEquals(2, seen.cpu(), 0.2, "now, after " + second + " s");
      assertEquals(5, seen.cpuAt(1), 1e-9, "ahead, after " + second + " s");
    }
  }

  @Test
  void aLoadThatRisesTowardsWhatIsForeseenTakesNothingOffIt() {
    CalmLoads calm = new CalmLoads();

    for (long second = 0; second < 30; second++) {
      ResourceVector seen = calm.take(TARGET, cores(1 + second / 10.0, 4), second * SECOND);
      assertEquals(4, seen.cpuAt(1), 1e-9, "after " + second + " s");
    }
  }

  private static ResourceVector cores(double now, double ahead) {
    return new ResourceVector(now, 0, 0, 0, 0, Prospect.of(new double[] {ahead}, new double[1]));
  }
}
