package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HoldsTableTest {
  private static final Held MOVED = new Held(7, 2, 30, false, Map.of("UNKNOWN", 1L));
  private static final Held LATE =
      new Held(9, 2, Double.POSITIVE_INFINITY, false, Map.of("UNKNOWN", 2L));
  private static final Held REFUSED = new Held(0, 2, Double.POSITIVE_INFINITY, true, Map.of());

  @Test
  void tellsRefusedOrdersFromMovesThatTookTooLong() {
    String text = HoldsTable.of(List.of(MOVED, LATE, REFUSED, REFUSED), Map.of());
    assertTrue(text.startsWith("Then 2 segments move"), text);
    assertTrue(text.contains("| the whole move | 30.0 | did not end |"), text);
    assertTrue(text.contains("ten seconds: 1; orders that a node refused: 2."), text);
  }

  @Test
  void namesTheErrors() {
    String text = HoldsTable.of(List.of(MOVED, LATE), Map.of("CLUSTERDOWN", 1_155L));
    assertTrue(text.contains("Errors of these writes: 3 UNKNOWN; of the load: 1,155 CL"), text);
  }

  @Test
  void canSayThatEveryOrderWasRefused() {
    String text = HoldsTable.of(List.of(REFUSED), Map.of());
    assertTrue(text.contains("| the whole move |  |  |  |  |"), text);
  }
}
