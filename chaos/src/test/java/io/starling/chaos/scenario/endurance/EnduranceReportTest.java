package io.starling.chaos.scenario.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.scenario.endurance.EnduranceReport.Sample;
import io.starling.node.json.Json;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnduranceReportTest {
  /** Twelve minutes in which all is at 100, but for some minutes of one figure. */
  private static List<Sample> samples(Figure changed, int from, int to, double value) {
    List<Sample> samples = new ArrayList<>();
    for (int minute = 1; minute <= 12; minute++) {
      Map<Figure, Double> figures = new EnumMap<>(Figure.class);
      for (Figure figure : Figure.values()) {
        figures.put(figure, figure == changed && minute >= from && minute <= to ? value : 100);
      }
      samples.add(new Sample(minute, "node1", figures));
    }
    return samples;
  }

  @ParameterizedTest
  @CsvSource({
    "HEAP, 10, 12, 110, true",
    "HEAP, 10, 12, 111, false",
    "HEAP, 1, 3, 10, true",
    "HEAP, 4, 6, 90, false",
    "P99, 12, 12, 500, true",
    "JOURNAL, 12, 12, 500, false"
  })
  void comparesTheLastQuarterWithTheSecond(
      Figure figure, int from, int to, double value, boolean held) {
    assertEquals(
        held, EnduranceReport.of(12, 1, Map.of(), samples(figure, from, to, value)).held());
  }

  @Test
  void anErrorFailsTheRun() {
    EnduranceReport report =
        EnduranceReport.of(12, 1, Map.of("UNKNOWN", 1L), samples(Figure.HEAP, 0, 0, 0));

    assertFalse(report.held());
    assertTrue(Json.write(report).contains("\"UNKNOWN\":1"));
  }
}
