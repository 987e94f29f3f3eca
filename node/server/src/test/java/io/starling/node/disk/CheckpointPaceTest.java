package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckpointPaceTest {
  private static final long BEGIN_NANOS = -5;
  private static final long BEGIN_POSITION = 7_000;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the first store never waits,      0,   0,  0, false",
    "ahead of both,                  0.5, 499, 14, true",
    "the journal has caught up,      0.5, 500,  0, false",
    "the clock has caught up,        0.5,   0, 15, false",
    "nothing waits after the last,     1,   0,  0, false"
  })
  void keepsStepWithWhicheverIsAhead(
      String name, double done, long grownBytes, long seconds, boolean ahead) {
    CheckpointPace pace = new CheckpointPace(BEGIN_NANOS, BEGIN_POSITION, 1_000);
    long nowNanos = BEGIN_NANOS + TimeUnit.SECONDS.toNanos(seconds);

    assertEquals(ahead, pace.isAhead(done, BEGIN_POSITION + grownBytes, nowNanos), name);
  }
}
