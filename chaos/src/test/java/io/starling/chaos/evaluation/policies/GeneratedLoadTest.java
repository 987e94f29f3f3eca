package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GeneratedLoadTest {
  private static final int SEEDS = 7;
  private static final int SEGMENTS = 20;
  private static final int HOUR = 3_600;

  @Test
  void sevenSeedsPlayTheWholeWeek() {
    int restful = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Loads loads = GeneratedLoad.RHYTHM.of(SEGMENTS, seed);
      double last = ofDay(loads, 14);
      double busiest = IntStream.range(8, 15).mapToDouble(day -> ofDay(loads, day)).max().orElse(0);
      restful += last < 0.85 * busiest ? 1 : 0;
    }
    assertEquals(2, restful, "seeds of which the last day is at the end of a week");
  }

  /** Of the first segment, which follows no other part of the world. */
  private static double ofDay(Loads loads, int day) {
    return IntStream.range(0, 24).mapToDouble(hour -> loads.at(0, (24 * day + hour) * HOUR)).sum();
  }

  @Test
  void eachSeedHasItsJobsBeginAtAMinuteOfItsOwn() {
    TreeSet<Integer> minutes = new TreeSet<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Loads loads = GeneratedLoad.JOBS.of(SEGMENTS, seed);
      IntStream.range(0, 60)
          .filter(minute -> rises(loads, 2 * HOUR + 60 * minute))
          .forEach(minutes::add);
    }
    assertTrue(minutes.size() >= SEEDS - 1, () -> "they begin at " + minutes);
  }

  private static boolean rises(Loads loads, int second) {
    return loads.at(0, second + 60) > 2 * loads.at(0, second);
  }
}
