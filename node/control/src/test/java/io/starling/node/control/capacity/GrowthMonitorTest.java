package io.starling.node.control.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.growth.SizeForecast;
import io.starling.gossip.status.Growth;
import io.starling.node.control.capacity.SpaceSample.Copy;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.eviction.EvictionPolicy;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrowthMonitorTest {
  private static final long MB = 1_000_000;
  private static final double NEVER = Double.POSITIVE_INFINITY;
  private static final long DISK = 2_000 * MB;

  private final GrowthMonitor monitor = new GrowthMonitor(new LoadHistoryStore());
  private MemoryLimit limit = MemoryLimit.NONE.withBytes(1_000 * MB);
  private long otherBytesPerSecond;
  private long wallStepMillis;
  private int second;

  private void run(int seconds, IntFunction<List<Copy>> copies) {
    for (int i = 0; i < seconds; i++) {
      second++;
      List<Copy> held = copies.apply(second);
      long used = held.stream().mapToLong(Copy::bytes).sum() + otherBytesPerSecond * second;
      monitor.observe(
          new SpaceSample(held, limit, used, 0, DISK - used),
          new Now(second * 1_000_000_000L, second * 1_000L + wallStepMillis));
    }
  }

  private static Copy copy(int segment, long megabytes) {
    return new Copy(segment, megabytes * MB, 0, true);
  }

  private double memoryFullIn() {
    return GossipedGrowth.decode(monitor.report().memory()).secondsUntilFull(0);
  }

  private double diskFullIn() {
    return GossipedGrowth.decode(monitor.report().disk()).secondsUntilFull(0);
  }

  @Test
  void gossipsTheHorizonsThatItForecasts() {
    assertEquals(SizeForecast.HORIZONS_SECONDS, Growth.HORIZONS_SECONDS);
  }

  @Test
  void growthLeavesWithItsSegment() {
    run(100, t -> List.of(copy(0, 300), copy(1, t)));
    assertEquals(600, memoryFullIn(), 1);
    assertEquals(60e6, monitor.ofSegment(1).growth(60), 1e5);
    assertEquals(0, monitor.ofSegment(0).growth(60));
    run(1, t -> List.of(copy(0, 300)));
    assertEquals(NEVER, memoryFullIn());
  }

  @Test
  void arrivingCopiesAreNotGrowth() {
    run(90, t -> IntStream.range(0, t).mapToObj(segment -> copy(segment, 10)).toList());
    assertEquals(NEVER, memoryFullIn());
    assertEquals(NEVER, diskFullIn());
  }

  @Test
  void catchingUpIsNotGrowth() {
    for (int i = 0; i < 200; i++) {
      run(1, t -> List.of(new Copy(0, Math.min(t, 90) * 10L * MB, 0, t > 90)));
      assertEquals(NEVER, memoryFullIn());
    }
  }

  @Test
  void aCacheIsNeverFull() {
    limit = limit.withPolicy(EvictionPolicy.ALLKEYS_LRU);
    run(100, t -> List.of(copy(0, t)));
    assertEquals(NEVER, memoryFullIn());
    assertEquals(NEVER, diskFullIn());
  }

  @Test
  void onlyKeysWithoutADeadlineFillAVolatileCache() {
    limit = limit.withPolicy(EvictionPolicy.VOLATILE_TTL);
    run(100, t -> List.of(new Copy(0, 1_000 * MB, 1 - t / 1000.0, true)));
    assertEquals(900, memoryFullIn(), 1);
  }

  @Test
  void otherFilesFillTheDisk() {
    otherBytesPerSecond = MB;
    run(100, t -> List.of(copy(0, 300)));
    assertEquals(NEVER, memoryFullIn());
    assertEquals(1_600, diskFullIn(), 1);
  }

  @Test
  void ignoresAStepOfTheWallClock() {
    run(50, t -> List.of(copy(0, t)));
    wallStepMillis = 3_600_000;
    run(10, t -> List.of(copy(0, t)));
    assertEquals(940, memoryFullIn(), 1);
  }
}
