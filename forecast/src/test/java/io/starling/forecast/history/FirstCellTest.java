package io.starling.forecast.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FirstCellTest {
  @Test
  void findsTheOldestObservedCellAtEveryPositionOfTheRing() {
    int cells = Resolution.SECOND.cells();
    for (long first = 1_000; first < 1_000 + cells; first++) {
      for (int gap : new int[] {0, 1, 127, 128, cells - 1, cells}) {
        LoadHistory<NodeQuantity> history = LoadHistory.ofNode();
        history.add(new Sample<NodeQuantity>().of(1), 1000 * (first + 1));
        history.add(new Sample<NodeQuantity>().of(1), 1000 * (first + gap + 1));
        assertEquals(gap < cells ? first : first + gap, history.firstCell(Resolution.SECOND));
      }
    }
  }
}
