package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionClockTest {
  private static final long LIMIT = ConnectionClock.STALL_TIMEOUT.toNanos();

  private final ConnectionClock clock = new ConnectionClock(0);

  @Test
  void givesUpAClientThatTakesNothing() {
    clock.outputStalled(true, 5, 0);
    clock.outputStalled(true, 5, LIMIT);
    assertEquals(Optional.empty(), clock.overdue(LIMIT, Duration.ZERO));
    assertTrue(clock.overdue(LIMIT + 1, Duration.ZERO).isPresent());
  }

  @Test
  void bearsWithAClientThatReadsSlowly() {
    clock.outputStalled(true, 5, 0);
    clock.outputStalled(true, 6, LIMIT);
    assertEquals(Optional.empty(), clock.overdue(2 * LIMIT, Duration.ZERO));
    assertTrue(clock.overdue(2 * LIMIT + 1, Duration.ZERO).isPresent());
  }
}
