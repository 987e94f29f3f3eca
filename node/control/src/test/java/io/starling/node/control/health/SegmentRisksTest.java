package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.SegmentMeasure;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SegmentRisksTest {
  private final SegmentRisks risks = new SegmentRisks();
  private final SplittableRandom random = new SplittableRandom(5);
  private long second = 1_800_000_000;
  private long writes;
  private long commitNanos;
  private int waiting;

  private SegmentMeasure measure(boolean leads) {
    DemandCount count = new DemandCount(3 * writes, writes, 0, 0, 0, 0, 0);
    return new SegmentMeasure(7, leads, 1, 1, commitNanos, waiting, KeyShares.NONE, count);
  }

  /** About a hundred writes a second, each of which waits so long. */
  private void pass(int seconds, double latencyMillis) {
    for (int i = 0; i < seconds; i++) {
      SegmentMeasure before = measure(true);
      long more = random.nextInt(80, 121);
      writes += more;
      commitNanos += (long) (more * latencyMillis * random.nextDouble(0.8, 1.2) * 1e6);
      risks.observed(new ObservedSegment(before, measure(true), 0, 1, 1_000 * ++second));
    }
  }

  @Test
  void seesTroubleComeByTheLatencyOfWrites() {
    pass(3_600, 1);
    double usual = risks.of(7);
    assertTrue(usual < 0.3, "usual: " + usual);
    pass(60, 20);
    assertTrue(risks.of(7) > 0.5, "in trouble: " + risks.of(7));
  }

  /** Nothing is answered late yet, and nothing is turned away. */
  @Test
  void seesTroubleComeByWhatWaits() {
    pass(3_600, 1);
    waiting = 200;
    pass(60, 1);
    assertTrue(risks.of(7) > 0.5, "in trouble: " + risks.of(7));
  }

  @Test
  void knowsNothingOfWhatOthersLead() {
    pass(3_600, 1);
    pass(60, 20);
    passRole();
    assertEquals(0, risks.of(7));
  }

  @Test
  void stillKnowsWhatIsUsualWhenARoleComesBack() {
    pass(3_600, 1);
    passRole();
    pass(60, 20);
    assertTrue(risks.of(7) > 0.5, "in trouble: " + risks.of(7));
  }

  private void passRole() {
    SegmentMeasure backup = measure(false);
    risks.observed(new ObservedSegment(backup, backup, 0, 1, 1_000 * ++second));
  }
}
