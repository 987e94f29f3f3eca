package io.starling.chaos.evaluation.lapse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.harness.load.LatencyRecorder;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AttendanceTest {
  private static final long SECOND = 1_000_000_000;

  private final long[] sent = {5_000, 5_000, 5_000};
  private final Attendance attendance =
      new Attendance(node -> sent[node], sent.length, 1_000, new LatencyRecorder());

  @Test
  void countsEachNodeThatFillsMoreThanFourFifthsOfItsLine() throws IOException {
    attendance.begin(0);
    sent[0] += 799;
    sent[1] += 801;
    sent[2] += 950;

    assertEquals(0.95, attendance.look(0, SECOND).busiest(), 1e-9);
    assertEquals(2, attendance.violations());
  }

  @Test
  void takesALookThatComesLateForNoOverload() throws IOException {
    attendance.begin(0);
    sent[0] += 1_000;

    assertEquals(0.5, attendance.look(0, 2 * SECOND).busiest(), 1e-9);
    assertEquals(0, attendance.violations());
  }
}
