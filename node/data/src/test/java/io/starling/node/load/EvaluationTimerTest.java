package io.starling.node.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Command;
import io.starling.node.command.table.CommandTable;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EvaluationTimerTest {
  private long cpuNanos = 1;
  private int clockReads;
  private final EvaluationTimer timer =
      new EvaluationTimer(
          4,
          () -> {
            clockReads++;
            return cpuNanos;
          });

  private void evaluate(int segment, String name, long units, long nanos) {
    Command command = CommandTable.find(name.getBytes(UTF_8));
    long began = timer.begin(segment, command);
    cpuNanos += nanos;
    if (units >= EvaluationTimer.UNITS_MIN) {
      timer.end(segment, command, units, began);
    }
  }

  @Test
  void pricesEachSegmentsUnitsByAFewTimedRequests() {
    for (int i = 0; i < 10_000; i++) {
      evaluate(0, "eval", 200, 5_000);
      evaluate(1, "eval", 200, 80_000);
    }
    assertEquals(50e6, (double) timer.evaluatedNanos(0), 1e6);
    assertEquals(800e6, (double) timer.evaluatedNanos(1), 16e6);
    assertTrue(clockReads < 1_000, clockReads + " clock reads");
  }

  @Test
  void timesCommandsThatAlternate() {
    for (int i = 0; i < 1_000; i++) {
      evaluate(0, "zrange", 1_000, 500_000);
      evaluate(0, "hgetall", 1_000, 500_000);
    }
    assertEquals(1e9, (double) timer.evaluatedNanos(0), 1e7);
  }

  @Test
  void timesARareScriptButNeverThePlainCommandsAroundIt() {
    evaluate(0, "eval", 20_000, 2_000_000);
    for (int i = 0; i < 100; i++) {
      evaluate(0, "get", 4, 500);
    }
    assertEquals(0, clockReads);
    evaluate(0, "eval", 20_000, 7_000_000);
    assertEquals(9_000_000, timer.evaluatedNanos(0));
  }

  @Test
  void dividesACoordinatorsTimeAmongTheSegments() {
    for (int i = 0; i < 1_000; i++) {
      long began = timer.beginCoordination();
      cpuNanos += 400_000;
      timer.endCoordination(List.of(1, 3), 1_000, began);
    }
    assertEquals(List.of(1, 3), List.copyOf(timer.coordinatedNanos().keySet()));
    timer
        .coordinatedNanos()
        .values()
        .forEach(nanos -> assertEquals(200e6, nanos.doubleValue(), 2e6));
  }
}
