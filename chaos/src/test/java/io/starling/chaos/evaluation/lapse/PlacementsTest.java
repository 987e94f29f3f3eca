package io.starling.chaos.evaluation.lapse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.evaluation.policies.Curve;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlacementsTest {
  private static final int SEGMENTS = 60;

  /** Two days; most is asked in the middle of the second one. */
  private final PlayedLoad load =
      new PlayedLoad(new Curve(new double[] {1, 1, 1, 1, 2, 1}, 28_800), SEGMENTS, 0);

  private final Placements placements = new Placements(load, 2.1);

  private static List<String> ledBy(IntUnaryOperator node) {
    return IntStream.range(0, SEGMENTS).mapToObj(each -> "n" + node.applyAsInt(each)).toList();
  }

  @Test
  void thePeakIsLaidOnThePlacementThatWasSeenLastBeforeATime() {
    placements.add(load.peakSecond() - 3_600, ledBy(segment -> 0));
    placements.add(load.peakSecond() - 1_700, ledBy(segment -> segment % 3));
    placements.add(load.peakSecond() + 60, ledBy(segment -> 0));

    assertEquals(OptionalDouble.empty(), placements.atPeakAsPlaced(120));
    assertEquals(2.1, placements.atPeakAsPlaced(30).orElseThrow(), 1e-9);
    assertEquals(0.7, placements.atPeakAsPlaced(15).orElseThrow(), 1e-9);
  }

  @Test
  void saysNothingOfAPeakThatWasNotPlayed() {
    placements.add(load.peakSecond() - 3_600, ledBy(segment -> 0));

    assertEquals(OptionalDouble.empty(), placements.atPeakAsPlaced(30));
  }
}
