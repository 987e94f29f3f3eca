package io.starling.chaos.harness.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PacedLoadTest {
  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  private final PacedLoad load = new PacedLoad();
  private final CountDownLatch sent = new CountDownLatch(1);

  @Test
  void lateRequestsKeepTheirDueTimesAndFutureOnesAreNotSent() throws Exception {
    List<Long> due = new ArrayList<>();
    load.start(
        -2 * HOUR_NANOS,
        dueNanos -> {
          due.add(dueNanos);
          if (due.size() == 3) {
            sent.countDown();
          }
          return dueNanos + HOUR_NANOS;
        });
    assertTrue(sent.await(30, TimeUnit.SECONDS));
    load.finish();
    long first = due.getFirst();
    assertEquals(List.of(first, first + HOUR_NANOS, first + 2 * HOUR_NANOS), due);
  }

  @Test
  void aFailedSenderFailsTheRun() throws Exception {
    IllegalStateException bug = new IllegalStateException("bug");
    load.start(
        0,
        dueNanos -> {
          sent.countDown();
          throw bug;
        });
    assertTrue(sent.await(30, TimeUnit.SECONDS));
    assertEquals(bug, assertThrows(IOException.class, load::finish).getCause());
  }
}
