package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class CompilerWorkTest {
  private static final long LOOK_NANOS = 250_000_000;

  private Duration took = Duration.ofSeconds(3);
  private final CompilerWork work = new CompilerWork(took, 0);
  private long now;

  private boolean after(int looks, long millisEach) {
    boolean busy = false;
    for (int i = 0; i < looks; i++) {
      now += LOOK_NANOS;
      took = took.plusMillis(millisEach);
      busy = work.isBusy(took, now);
    }
    return busy;
  }

  @Test
  void aProcessIsBusyUntilItCompilesLittle() {
    assertTrue(after(1, 0));
    assertTrue(after(100, 200));
    assertFalse(after(10, 10));
  }

  @Test
  void itIsBusyAgainAtOnceAndWhileALargeMethodTakesItsTime() {
    assertFalse(after(10, 0));
    assertTrue(after(1, 100));
    assertTrue(after(6, 0));
  }
}
