package io.starling.node.control.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.PaceLimit;
import io.starling.node.control.pace.PaceSample.Delays;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pace in a closed loop with a modelled node that always has something to copy. */
class MovePaceTest {
  private static final double STEP = 0.25;
  private final MovePace pace = new MovePace(Duration.ofMillis(600));
  private PaceLimits limits = new PaceLimits(0, 1e9, Duration.ofMinutes(10));
  private DoubleFunction<Delays> delays = rate -> new Delays(1, 0, 0, 0);
  private double cores = 2;
  private double requestCores = 0.5;
  private double cost = 20e-9;
  private double otherEnd = Double.POSITIVE_INFINITY;
  private double deadlineFloor;
  private boolean clients = true;
  private double allowed;

  /** The mean rate of a minute, after half a minute to settle. */
  private double settled() {
    run(30);
    return run(60);
  }

  private double run(int seconds) {
    double bytes = 0;
    for (int i = 0; i < seconds / STEP; i++) {
      double rate = Math.min(allowed, otherEnd);
      double busy = (requestCores + rate * cost) / cores;
      allowed =
          pace.next(
              new PaceSample(
                  STEP,
                  rate * STEP,
                  clients,
                  busy >= 1,
                  cores,
                  Math.max(0, 1 - busy) * cores,
                  delays.apply(rate)),
              deadlineFloor,
              limits);
      bytes += rate * STEP;
    }
    return bytes / seconds;
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0.5, 20e-9",
    "2, 0.5, 4e-9",
    "16, 4, 20e-9",
    "0.375, 0.1, 20e-9",
    "2, 0.5, 80e-9"
  })
  void usesTheIdleTimeOfAnyMachineOrQuota(double all, double busy, double secondsPerByte) {
    cores = all;
    requestCores = busy;
    cost = secondsPerByte;
    assertEquals(0.85, (settled() * cost + busy) / all, 0.03);
    assertEquals(PaceLimit.CPU, pace.limit());
  }

  @Test
  void aQueueThatNeverEndsLeavesTheMinimumRate() {
    settled();
    requestCores = 2;
    assertEquals(MovePace.QUEUE_RATE_MIN, settled());
    assertEquals(PaceLimit.CPU, pace.limit());
  }

  @Test
  void aNodeWithLittleIdleTimeCopiesLessThanMakesAQueue() {
    cores = 0.35;
    requestCores = 0.3;
    cost = 10e-9;
    assertEquals(4e6, settled(), 1e6, "5 MB/s take all idle time");
    requestCores = 0.24;
    assertEquals(MovePace.RATE_MIN, settled());
  }

  @Test
  void withoutClientsOnlyTheCeilingLimits() {
    clients = false;
    assertEquals(1e9, settled());
  }

  @ParameterizedTest
  @CsvSource({"40, 0, 0", "0, 40, 0", "0, 0, 160"})
  void backsOffFromItsOwnDelayAndRecovers(double lag, double sync, double heartbeat) {
    delays =
        rate -> rate > 20e6 ? new Delays(lag, sync, heartbeat, heartbeat) : new Delays(1, 0, 0, 0);
    assertEquals(16e6, settled(), 4e6);
    delays = rate -> new Delays(1, 0, 0, 0);
    assertEquals(60e6, settled(), 2e6);
  }

  @Test
  void regainsItsRateUnderDelayFromAnotherCause() {
    double before = settled();
    delays = rate -> new Delays(80, 0, 0, 0);
    run(30);
    assertEquals(before, settled(), 0.1 * before);
  }

  @Test
  void doesNotFollowNoise() {
    double before = settled();
    SplittableRandom random = new SplittableRandom(1);
    delays = rate -> new Delays(random.nextDouble() < 0.3 ? 50 : 2, 0, 0, 0);
    assertEquals(before, run(600), 0.15 * before);
  }

  @Test
  void floorsOverrideIdleTimeAndDelayButNotTheCeiling() {
    requestCores = 2;
    delays = rate -> new Delays(rate / 1e6, 0, 0, 0);
    deadlineFloor = 40e6;
    assertEquals(40e6, settled());
    assertEquals(PaceLimit.DEADLINE, pace.limit());
    limits = new PaceLimits(50e6, 1e9, limits.repairGoal());
    assertEquals(50e6, settled());
    assertEquals(PaceLimit.FLOOR, pace.limit());
    limits = new PaceLimits(50e6, 1e5, limits.repairGoal());
    assertEquals(1e5, settled());
    assertEquals(PaceLimit.CEILING, pace.limit());
  }

  @ParameterizedTest
  @CsvSource({"250, 0", "0, 350"})
  void noFloorOverridesALease(double lag, double heartbeat) {
    deadlineFloor = 500e6;
    limits = new PaceLimits(500e6, 1e9, limits.repairGoal());
    delays =
        rate -> rate > 30e6 ? new Delays(lag, 0, heartbeat, heartbeat) : new Delays(1, 0, 0, 0);
    assertEquals(22e6, settled(), 8e6);
    assertEquals(PaceLimit.LEASE, pace.limit());
  }

  @Test
  void oneSlowPeerEndangersNoLease() {
    deadlineFloor = 100e6;
    delays = rate -> new Delays(1, 0, 500, 1);
    assertEquals(100e6, settled());
  }

  @Test
  void anUnusedLimitIsNotReportedAsTheCause() {
    otherEnd = 1e6;
    assertEquals(1e6, settled());
    assertEquals(PaceLimit.TRANSFER, pace.limit());
  }
}
