package io.starling.node.control.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionerTest extends PartitionerFixture {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changesNothingWhilePausedOrSwitchedOff(boolean onlyPaused) {
    paused = onlyPaused;
    partitioner = partitioner(onlyPaused);
    primaries = List.of(segment(0, 0.9));
    pass(120, this::job);
    assertEquals(0, layout.version());
  }

  @Test
  void evenLoadBelowTheLimitsChangesNothing() {
    primaries = IntStream.range(0, 4).mapToObj(number -> segment(number, 0.45)).toList();
    pass(1_200, () -> "");
    assertEquals(0, layout.version());
  }

  @Test
  void splitsAHotSegmentNearItsMedianOnceThatHasLasted() {
    primaries = List.of(segment(0, 0.9));
    pass(25, () -> "");
    assertEquals(0, layout.version());
    pass(15, () -> "");
    assertEquals(0, layout.state().getMoves(0).getSource());
    assertEquals(0.5, layout.state().getMoves(0).getLoadShare(), 0.05);
  }

  @Test
  void leavesASegmentAloneForAnHourAfterACancellation() {
    layout =
        new LayoutOrders(new LayoutOrders(layout, 0, "").merge(0, 1).next(), nowMillis, "")
            .cancel(0)
            .next();
    primaries = List.of(segment(0, 0.9));
    pass(3_590, () -> "");
    assertEquals(0, layout.state().getMovesCount());
    pass(20, () -> "");
    assertEquals(1, layout.state().getMovesCount());
  }

  @Test
  void doesNotSplitForOneHotKey() {
    commandKey = () -> "hot";
    primaries = List.of(segment(layout.segmentOfKey("hot".getBytes(UTF_8)), 0.9));
    pass(120, () -> "");
    assertEquals(0, layout.version());
    assertTrue(partitioner.verdicts().getFirst().reason().contains("one slot"));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "900, 1"})
  void splitsALargeSegmentOnlyIfMuchOfItCanLeave(long movableMebibytes, int splits) {
    primaries = List.of(new SplitRule.Measured(0, 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(movableMebibytes << 20).build();
    pass(60, () -> "");
    assertEquals(splits, layout.state().getMovesCount());
  }

  @Test
  void splitsOffTheLowerHalfIfTheUpperIsEmpty() {
    primaries = List.of(new SplitRule.Measured(0, 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(900 << 20).build();
    emptyFromSlot = 2_048;
    pass(60, () -> "");
    assertEquals(2_048, layout.state().getMoves(0).getEndSlot());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void mergesOnceBothHalvesHaveStayedColdIfAllSlotsCanMove(boolean movable) {
    sizes = sizes.toBuilder().setOversizedBytes(movable ? 0 : 64 << 20).build();
    layout =
        new SegmentLayout(
            Layout.newBuilder()
                .setFoundingSegments(1)
                .setVersion(1)
                .addAllGenerations(List.of(1, 1))
                .addAllRangeEnds(List.of(100, HashSlot.COUNT))
                .addAllRangeSegments(List.of(0, 1))
                .build());
    primaries = List.of(segment(0, 0.2), segment(1, 0.01));
    pass(700, () -> "");
    primaries = List.of(segment(0, 0.01), segment(1, 0.01));
    pass(590, () -> "");
    assertEquals(0, layout.state().getMovesCount());
    pass(40, () -> "");
    assertEquals(
        movable ? List.of("merge segment 1 into 0") : List.of(),
        LayoutTask.all(layout).stream().map(LayoutTask::title).toList());
  }

  /**
   * The real forecaster has seen five days with a peak from 21:00 to 22:00, on slots 1000 to 1199.
   */
  @Test
  void splitsADailyHotRangeBeforeItsPeakAndDividesItsHistory() {
    Supplier<String> usual = commandKey;
    List<String> hot =
        IntStream.range(0, 50_000)
            .mapToObj(i -> "k" + i)
            .filter(key -> HashSlot.of(key.getBytes(UTF_8)) / 200 == 5)
            .toList();
    commandKey = () -> hot.get(random.nextInt(hot.size()));
    commandWeight = 250;
    pass(600, () -> "");
    commandKey = usual;
    commandWeight = 25;
    long peak = 20_001 * DAY + 21 * HOUR;
    nowMillis = peak - 90 * MINUTE;
    LoadHistoryStore histories = new LoadHistoryStore();
    LoadHistory<SegmentQuantity> past = LoadHistory.ofSegment();
    for (long at = nowMillis - 5 * DAY; at < nowMillis; at += MINUTE) {
      past.add(minuteAt(at), at + MINUTE);
    }
    histories.merge(new HistoryPart(0, HistoryCodec.encode(past, 0)), nowMillis);
    NodeForecaster forecaster =
        new NodeForecaster(
            histories,
            new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15)),
            new SegmentRisks(),
            segment -> List.of());

    while (layout.version() == 0 && nowMillis < peak) {
      forecaster.run(nowMillis, TreeSet::new);
      primaries =
          List.of(
              new SplitRule.Measured(
                  0,
                  1 << 20,
                  0.08,
                  0.08,
                  SECONDS_PER_COMMAND * forecaster.peakCommands(0, 8_000, nowMillis)));
      histories.ofSegment(0).add(minuteAt(nowMillis), nowMillis + MINUTE);
      pass(60, () -> "");
    }

    SlotMove move = layout.state().getMoves(0);
    assertTrue(
        peak - nowMillis > 10 * MINUTE && peak - nowMillis < 80 * MINUTE,
        (peak - nowMillis) / MINUTE + " minutes ahead");
    assertEquals(1_100, move.getFirstSlot() == 0 ? move.getEndSlot() : move.getFirstSlot(), 40);
    histories.transfer(0, 4, 0.25, nowMillis);
    long yesterday = Resolution.HOUR.cellAt(peak - DAY);
    assertEquals(
        60_000,
        histories.ofSegment(0).perSecond(Resolution.HOUR, SegmentQuantity.READS, yesterday),
        1_500);
    assertEquals(
        20_000,
        histories.ofSegment(4).perSecond(Resolution.HOUR, SegmentQuantity.READS, yesterday),
        500);
  }

  private Sample<SegmentQuantity> minuteAt(long millis) {
    double perSecond = (millis % DAY / HOUR == 21 ? 80_000 : 8_000) * random.nextDouble(0.95, 1.05);
    return new Sample<SegmentQuantity>().of(60).with(SegmentQuantity.READS, 60 * perSecond);
  }
}
