package io.starling.forecast.foresight;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Whether what a node foresees of all its segments together deserves belief. Each of them may do so
 * by itself, and their sum not: where all are wrong the same way, on a holiday say, small errors
 * add up while what is foreseen cancels out.
 *
 * <p>Deterministic. Belongs to one thread at a time.
 */
public final class NodeCredit {
  private final long dayMillis;
  private final List<ForecastSkill> credits = new ArrayList<>();

  /**
   * @param day as for {@link Foresight}
   */
  public NodeCredit(Duration day) {
    this.dayMillis = day.toMillis();
  }

  /**
   * Judges the forecasts of the segments that this node leads now, each time that all of them were
   * updated once more, and takes those back that do not hold together.
   */
  public void update(long nowMillis, Collection<Foresight> led) {
    int moments = led.stream().mapToInt(Foresight::moments).max().orElse(0);
    while (credits.size() < moments) {
      credits.add(new ForecastSkill(dayMillis));
    }
    for (int moment = 0; moment < moments; moment++) {
      Miss sum = Miss.NONE;
      for (Foresight foresight : led) {
        sum = sum.plus(foresight.miss(moment));
      }
      ForecastSkill credit = credits.get(moment);
      if (!sum.equals(Miss.NONE)) {
        credit.take(nowMillis, sum);
      }
      if (credit.isLost()) {
        for (Foresight foresight : led) {
          foresight.disbelieve(moment);
        }
      }
    }
  }
}
