package io.starling.node.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.NodeQuantity;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.SegmentMeasure;
import org.junit.jupiter.api.Test;

class LoadHistoryStoreTest {
  private static final long NOON = 500_000L * 3_600_000;

  private final LoadHistoryStore book = new LoadHistoryStore();

  private static SegmentMeasure measure(int segment, boolean primary, long reads) {
    DemandCount count = new DemandCount(reads, 0, 0, 0, 10 * reads, 100 * reads, 0);
    return new SegmentMeasure(
        segment, primary, 5, 4_000, 1_000_000 * reads, 0, KeyShares.NONE, count);
  }

  /** In two seconds up to noon a segment was asked so many reads. */
  private void observe(int segment, boolean primary, long reads) {
    book.observed(
        new ObservedSegment(
            measure(segment, primary, 7), measure(segment, primary, 7 + reads), 0.25, 2, NOON));
  }

  private double perSecond(int segment, SegmentQuantity quantity) {
    LoadHistory<SegmentQuantity> history = book.ofSegment(segment);
    assertNotNull(history);
    return history.perSecond(Resolution.MINUTE, quantity, Resolution.MINUTE.cellAt(NOON - 1));
  }

  @Test
  void remembersWhatAPrimaryWasAsked() {
    observe(3, true, 30);
    assertEquals(15, perSecond(3, SegmentQuantity.READS));
    assertEquals(150, perSecond(3, SegmentQuantity.BYTES_IN));
    assertEquals(1_500, perSecond(3, SegmentQuantity.BYTES_OUT));
    assertEquals(0.125, perSecond(3, SegmentQuantity.PROCESSOR_SECONDS));
    assertEquals(0.015, perSecond(3, SegmentQuantity.COMMIT_SECONDS));
    assertEquals(4_000, perSecond(3, SegmentQuantity.SIZE_SECONDS));
  }

  @Test
  void leavesTheHistoryOfASegmentToItsPrimary() {
    observe(3, false, 30);
    assertNull(book.ofSegment(3));
  }

  @Test
  void keepsNothingOfWhatWasNeverAsked() {
    observe(3, true, 0);
    assertNull(book.ofSegment(3));
  }

  @Test
  void tellsSilenceFromIgnoranceOnceItWasAsked() {
    observe(3, true, 10);
    observe(3, true, 0);
    assertEquals(2.5, perSecond(3, SegmentQuantity.READS));
  }

  @Test
  void hasNoMoreHistoriesThanItSays() {
    for (int segment = 0; segment <= LoadHistoryStore.SEGMENTS_MAX; segment++) {
      observe(segment, true, 1);
    }
    assertNull(book.ofSegment(LoadHistoryStore.SEGMENTS_MAX));
    assertNotNull(book.ofSegment(LoadHistoryStore.SEGMENTS_MAX - 1));
  }

  private static NodeReading reading(long second, long counted) {
    return new NodeReading(
        second * 1_000_000_000,
        NOON + 1_000 * second,
        counted,
        counted * 1_000_000_000,
        0,
        WaitedNanos.NONE,
        1 << 20,
        0,
        counted * 1_000,
        counted,
        counted * 1_000_000,
        0,
        counted,
        3,
        20,
        4);
  }

  private double ofNode(NodeQuantity quantity) {
    return book.ofNode().perSecond(Resolution.MINUTE, quantity, Resolution.MINUTE.cellAt(NOON));
  }

  @Test
  void remembersHowTheNodeWasBetweenTwoReadings() {
    book.observed(reading(1, 100));
    book.observed(reading(5, 108));
    assertEquals(2, ofNode(NodeQuantity.COMMANDS));
    assertEquals(2, ofNode(NodeQuantity.PROCESSOR_SECONDS));
    assertEquals(2, ofNode(NodeQuantity.COLLECTING_SECONDS));
    assertEquals(0.002, ofNode(NodeQuantity.DISK_SECONDS), 1e-9);
    assertEquals(1 << 20, ofNode(NodeQuantity.MEMORY_SECONDS));
    assertEquals(3, ofNode(NodeQuantity.QUEUE_SECONDS));
    assertEquals(0.02, ofNode(NodeQuantity.LAG_SECONDS), 1e-9);
    assertEquals(0.004, ofNode(NodeQuantity.LATENCY_SECONDS), 1e-9);
  }

  @Test
  void goesOnWhereAnEarlierProcessEnded() {
    observe(3, true, 30);
    book.observed(reading(1, 100));
    book.observed(reading(5, 108));
    LoadHistoryStore next = new LoadHistoryStore();
    book.all().forEach(part -> next.merge(part, NOON + 5_000));
    assertEquals(book.all().size(), next.all().size());
    for (int i = 0; i < book.all().size(); i++) {
      assertArrayEquals(book.all().get(i).history(), next.all().get(i).history());
    }
  }

  @Test
  void countsWhatWasToldOfLongAgoAmongTheNews() {
    observe(3, true, 30);
    LoadHistoryStore next = new LoadHistoryStore();
    next.merge(book.all().get(1), NOON);
    long later = NOON + 100L * 3_600_000;
    assertArrayEquals(book.all().get(1).history(), next.news(later).get(1).history());
    assertTrue(next.news(later).get(1).history().length < book.all().get(1).history().length);
  }
}
