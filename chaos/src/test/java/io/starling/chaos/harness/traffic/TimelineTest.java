package io.starling.chaos.harness.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineTest {
  /** A second is fast (.), slow (S), or has a late client (L). */
  private static Timeline timeline(String seconds) {
    return new Timeline(
        seconds
            .chars()
            .mapToObj(kind ->
                new SecondReport(
                    0, 1, 0, 1, kind == 'S' ? 200.1 : 200, kind == 'L' ? 101 : 100, List.of()))
            .toList());
  }

  @Test
  void reliefIsTheStartOfFiveFastSeconds() {
    assertEquals(OptionalInt.of(0), timeline(".....").reliefSeconds());
    assertEquals(OptionalInt.of(7), timeline("SS....S.....S").reliefSeconds());
    assertEquals(OptionalInt.empty(), timeline("SS....").reliefSeconds());
    assertEquals(4, timeline("SS....S.....S").slowSeconds());
  }

  @Test
  void theClientMayBeLateInATenthOfTheSeconds() {
    assertTrue(timeline("L.........").clientKeptUp());
    assertFalse(timeline("LL........").clientKeptUp());
  }

  @Test
  void failingFastDoesNotMakeASecondFast() {
    DueSecond result = new DueSecond();
    IntStream.range(0, 100).forEach(i -> result.add(1_000_000, i < 2 ? "TRYAGAIN" : null));
    SecondReport second = SecondReport.of(0, result, List.of());
    assertEquals(List.of(98L, 2L), List.of(second.answered(), second.failed()));
    assertEquals(1.0, second.p50Millis());
    assertTrue(second.slow());
  }
}
