package io.starling.node.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryDivisionTest {

  private final long hourAgo = System.currentTimeMillis() - 3_600_000;

  @Test
  void givesEachSegmentTheLoadOfItsSlots() {
    SegmentLayout split =
        new SegmentLayout(
            Layout.newBuilder()
                .setFoundingSegments(2)
                .setVersion(1)
                .addAllGenerations(List.of(1, 1, 1))
                .addAllRangeEnds(List.of(4_096, 12_288, 16_384))
                .addAllRangeSegments(List.of(0, 2, 1))
                .build());
    List<Long> reads = new ArrayList<>();
    HistoryDivision division =
        new HistoryDivision(
            split,
            split.founding(),
            (history, segment) -> reads.add(segment, readsPerSecond(history)));

    division.add(0, history(10));
    division.add(1, history(20));
    division.add(2, history(8));

    assertEquals(List.of(14L, 24L), reads);
  }

  private byte[] history(int readsPerSecond) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    history.add(
        new Sample<SegmentQuantity>()
            .of(4 * 3_600)
            .with(SegmentQuantity.READS, 4 * 3_600.0 * readsPerSecond),
        hourAgo);
    return HistoryCodec.encode(history, 0);
  }

  private long readsPerSecond(byte[] encoded) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    long _ = HistoryCodec.merge(history, encoded, System.currentTimeMillis());
    return Math.round(
        history.perSecond(
            Resolution.HOUR, SegmentQuantity.READS, Resolution.HOUR.cellAt(hourAgo) - 2));
  }
}
