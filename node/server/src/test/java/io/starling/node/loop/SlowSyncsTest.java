package io.starling.node.loop;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class SlowSyncsTest {
  private final SlowSyncs syncs = new SlowSyncs();

  private void sync(long fromMillis, long toMillis) {
    syncs.begin(MILLISECONDS.toNanos(fromMillis));
    syncs.end(MILLISECONDS.toNanos(toMillis));
  }

  private boolean slowAt(long millis) {
    return syncs.isBrieflySlow(MILLISECONDS.toNanos(millis));
  }

  @Test
  void thePauseOfACpuQuotaIsNoSlowSync() {
    assertFalse(slowAt(0));
    sync(0, 100);
    assertFalse(slowAt(100));
    assertFalse(slowAt(200));
  }

  @Test
  void aSlowSyncCountsWhileItRunsAndShortlyAfterwards() {
    syncs.begin(0);
    assertFalse(slowAt(100));
    assertTrue(slowAt(200));
    syncs.end(MILLISECONDS.toNanos(400));
    sync(410, 411);
    assertTrue(slowAt(800));
    assertFalse(slowAt(900));
  }

  @Test
  void aHungSyncCountsOnlyAtFirst() {
    syncs.begin(0);
    assertTrue(slowAt(4_900));
    assertFalse(slowAt(5_000));
  }

  @Test
  void aDiskThatStaysSlowCountsOnlyAtFirstAndAgainAfterItHasRecovered() {
    for (long millis = 0; millis < 60_000; millis += 1_000) {
      sync(millis, millis + 300);
      assertEquals(millis < 5_000, slowAt(millis + 400));
    }
    sync(65_000, 65_300);
    assertTrue(slowAt(65_400));
  }
}
