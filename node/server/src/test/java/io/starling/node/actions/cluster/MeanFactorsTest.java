package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.dimensions.SegmentEvents;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeanFactorsTest {
  private static final long NOW = 20_000 * 86_400_000L;

  @Test
  void segmentsWithDifferentFactorsShareOneForecast() {
    HistorySums sums = new HistorySums(HistoryWindow.MINUTE, NOW);
    for (int factor = 1; factor <= 3; factor++) {
      LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
      history.add(
          new Sample<SegmentQuantity>().of(3_600).with(SegmentQuantity.READS, 3_600 * 100 * factor),
          NOW);
      sums.add(history, List.of(new KnownEvent(SegmentEvents.KIND, NOW, NOW + 600_000, factor)));
    }
    assertEquals(1, sums.toPart().groups().size());
    assertEquals(
        (100 + 2 * 200 + 3 * 300) / 600.0,
        sums.toPart().groups().getFirst().events().getFirst().known().factor(),
        0.01);
  }
}
