package io.starling.chaos.benchmark.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.comparison.Contest.Standing;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StandingsTableTest {
  @Test
  void ratiosAreAboveOneWhereStarlingIsAhead() {
    StandingsTable table = new StandingsTable();
    table.add(
        new Task(Operation.SET, 50, 16),
        List.of(
            new Standing("Starling", "a tool", List.of(new Measurement(300_000, 1.5, 4, 2))),
            new Standing("Redis", "a tool", List.of(new Measurement(200_000, 2.5, 5, 3)))));
    assertEquals(
        List.of(
            "| SET, pipeline 16 | a tool | Starling | 300,000 | 1.50 | 4.00 | 2.00 |  |  |",
            "| SET, pipeline 16 | a tool | Redis | 200,000 | 2.50 | 5.00 | 3.00 | 1.50 (1.50 to 1.50)"
                + " | 1.50 (1.50 to 1.50) |"),
        table.toString().lines().skip(2).toList());
  }

  /** The machine becomes twice as fast in the middle of the third round. */
  @Test
  void ratiosAreTakenWithinRounds() {
    StandingsTable table = new StandingsTable();
    table.add(
        new Task(Operation.GET, 50, 1),
        List.of(standing(100, 90, 100, 220, 200), standing(100, 100, 200, 200, 200)));
    assertTrue(table.toString().contains("| 1.00 (0.90 to 1.00) |"), table.toString());
  }

  private static Standing standing(double... perSecond) {
    return new Standing(
        "a server",
        "a tool",
        Arrays.stream(perSecond).mapToObj(each -> new Measurement(each, 1, 1, 1)).toList());
  }
}
