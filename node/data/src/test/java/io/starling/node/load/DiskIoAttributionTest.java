package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.ChainSummary;
import io.starling.node.metrics.LatencyBuckets;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A node leads segment 0 and backs up segment 1, which gets three times the writes. */
class DiskIoAttributionTest {
  private static final long PAYLOAD = 400_000;

  /** Twice the writes of segment 0, with the keys of many reads counted as written bytes. */
  private static final Demand FORECAST = new Demand(1e5, 200, 0, 0, 3e6, 0, 3e6);

  private final LoadTracker tracker =
      new LoadTracker(
          observed -> {},
          new Expectations() {
            @Override
            public List<Integer> momentsSeconds() {
              return List.of(3600);
            }

            @Override
            public List<ExpectedDemand> of(int segment) {
              return List.of(
                  segment == 0 ? new ExpectedDemand(FORECAST, 0.1) : ExpectedDemand.STAYS);
            }

            @Override
            public double risk(int segment) {
              return 0;
            }
          });
  private long second;
  private DiskTraffic traffic = DiskTraffic.NONE;

  private NodeLoad run(int seconds, long readRate, long writeRate) {
    for (int i = 0; i < seconds; i++) {
      second++;
      traffic = new DiskTraffic(traffic.readBytes() + readRate, traffic.writtenBytes() + writeRate);
      long nanos = second * 1_000_000_000L;
      List<SegmentMeasure> segments =
          List.of(measure(0, 100 * second, 0), measure(1, 0, 300 * second));
      tracker.take(
          new Resources(1, 1, 1, 1, 1e7),
          new MachineReading(nanos, 0, 0, 0, 0, traffic, 0, 0),
          List.of(
              new LoopMeasure(
                  nanos,
                  second * 1000,
                  0,
                  0,
                  0,
                  segments,
                  List.of(),
                  ChainSummary.NONE,
                  new TreeMap<>())),
          new long[LatencyBuckets.BOUNDED + 1]);
    }
    return tracker.load();
  }

  private static SegmentMeasure measure(int segment, long writes, long appends) {
    long bytes = 1000 * (writes + appends);
    return new SegmentMeasure(
        segment,
        writes > 0,
        1,
        1,
        0,
        0,
        KeyShares.NONE,
        new DemandCount(0, writes, appends, 0, bytes, 0, bytes));
  }

  @Test
  void splitsMeasuredWritesByPayloadInEitherRole() {
    List<SegmentLoad> segments = run(10, 0, 5 * PAYLOAD).segments();
    assertEquals(500_000, LoadView.asPrimary(segments.get(0)).diskIo(), 1);
    assertEquals(500_000, LoadView.asBackup(segments.get(0)).diskIo(), 1);
    assertEquals(1_500_000, LoadView.asBackup(segments.get(1)).diskIo(), 1);
  }

  @Test
  void readsAreUsedButNotMovable() {
    NodeLoad load = run(10, 7_000_000, 5 * PAYLOAD);
    assertEquals(0.9, load.used().diskIoUtilisation(load.capacity()), 1e-6);
    assertEquals(5.0 * PAYLOAD, load.movable().diskIo(), 1);
  }

  @Test
  void anInboundCopyIsUsedButNotMovable() {
    run(10, 0, 5 * PAYLOAD);
    tracker.receivingCopy();
    NodeLoad load = run(1, 0, 200 * PAYLOAD);
    assertTrue(load.used().diskIo() > 20 * PAYLOAD);
    assertEquals(5.0 * PAYLOAD, load.movable().diskIo(), 1);
    assertEquals(3.0 * PAYLOAD, run(900, 0, 3 * PAYLOAD).movable().diskIo(), 1000);
  }

  @Test
  void boundsWhatFewWritesAreChargedFor() {
    assertEquals(256.0 * PAYLOAD, run(10, 0, 10_000 * PAYLOAD).movable().diskIo(), 1);
  }

  @Test
  void pricesForecastWritesButNotForecastReads() {
    LoadAhead ahead = run(10, 0, 5 * PAYLOAD).ahead().getFirst();
    assertEquals(500_000, ahead.diskIo(), 1);
    assertEquals(600_000, ahead.diskIoMost(), 1);
  }
}
