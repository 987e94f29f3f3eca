package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.growth.WritePauses.Pause;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WritePausesTest {
  private static final Pause MOVED = new Pause(7, 2, 30, false, Map.of("UNKNOWN", 1L));
  private static final Pause LATE =
      new Pause(9, 2, Double.POSITIVE_INFINITY, false, Map.of("UNKNOWN", 2L));
  private static final Pause REFUSED = new Pause(0, 2, Double.POSITIVE_INFINITY, true, Map.of());

  @Test
  void tellsRefusedOrdersFromMovesThatTookTooLong() {
    String text = WritePauses.report(List.of(MOVED, LATE, REFUSED, REFUSED), Map.of());
    assertTrue(text.startsWith("**Write pauses.** 2 segments"), text);
    assertTrue(text.contains("| move duration | 30.0 | timed out |"), text);
    assertTrue(text.contains("10 s: 1. Rejected moves: 2."), text);
  }

  @Test
  void namesTheErrors() {
    String text = WritePauses.report(List.of(MOVED, LATE), Map.of("CLUSTERDOWN", 1_155L));
    assertTrue(text.contains("Probe errors: 3 UNKNOWN. Load errors: 1,155 CL"), text);
  }

  @Test
  void canSayThatEveryOrderWasRefused() {
    String text = WritePauses.report(List.of(REFUSED), Map.of());
    assertTrue(text.contains("| move duration |  |  |  |  |"), text);
  }
}
