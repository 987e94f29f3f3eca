package io.starling.chaos.evaluation.lapse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.evaluation.policies.Curve;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DayMovesTest {
  private static final int SPEED = 60;
  private static final long BEGAN = Instant.parse("2026-05-01T10:01:00Z").toEpochMilli();

  /** Two days, in which each of 24 segments is hot for some hours. */
  private static PlayedLoad load(int fromHour) {
    return new PlayedLoad(new Curve(new double[] {1, 1}, 86_400), 24, 3_600 * fromHour);
  }

  @Test
  void countsWhatWasDecidedInTheCourseOfTheDay() {
    List<String> told =
        List.of(
            "2026-05-01T10:00:00Z segment 3: passes the primary role to b",
            "2026-05-01T10:01:30.500Z sheds before a load comes that is foreseen",
            "2026-05-01T10:02:00Z segment 4: moves the copy of a to c",
            "    gain 3.0, cost 1.0",
            "2026-05-01T10:02:10Z segment 4: gave up, it took too long: moves the copy of a to c",
            "2026-05-01T10:01:40Z segment 5: passes the primary role to b");
    DayMoves moves = DayMoves.of(told, BEGAN, load(6), SPEED);
    assertEquals(1, moves.roles());
    assertEquals(1, moves.copies());
    assertEquals(List.of(6 + 40 / 60.0, 7.0), moves.hours());
    assertEquals(1, moves.until(6.9));
  }

  /** At noon most is asked of segment 12 and its neighbours, and an hour later of 13. */
  @Test
  void aSegmentHasLeftEarlyIfItWasColdAndIsHotAnHourLater() {
    assertEquals(0, earlyAtNoon(12), "it is hot");
    assertEquals(1, earlyAtNoon(14), "it will be");
    assertEquals(0, earlyAtNoon(16), "it will be later");
    assertEquals(0, earlyAtNoon(10), "it was");
  }

  private static int earlyAtNoon(int segment) {
    String told = "2026-05-01T10:01:00Z segment " + segment + ": passes the primary role to b";
    return DayMoves.of(List.of(told), BEGAN, load(12), SPEED).early();
  }
}
