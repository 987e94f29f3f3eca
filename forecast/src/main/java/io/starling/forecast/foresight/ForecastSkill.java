package io.starling.forecast.foresight;

/**
 * Whether forecasts of one distance deserve belief: whether over about the last day they were
 * clearly closer to what came than two guesses that anybody can make, that all stays as it is and
 * that it is as it was on average.
 *
 * <p>The second guess is what chance cannot beat: where there is no more to a load than its level,
 * a forecast is better than the first guess by knowing that level, and yet tells of nothing that
 * would come.
 */
final class ForecastSkill {
  /** Of the squared errors of the better guess: what is left to chance stays above it. */
  private static final double SKILFUL = 0.75;

  /** Of the day: whoever has been judged for less is a newcomer. */
  private static final double TRIED = 0.8;

  private final double dayMillis;
  private long firstMillis = Long.MAX_VALUE;
  private long lastMillis;
  private double foreseen;
  private double staying;
  private double level;

  /**
   * @param dayMillis in which a rhythm shows, if there is one: half of what was due so long ago is
   *     remembered
   */
  ForecastSkill(long dayMillis) {
    this.dayMillis = dayMillis;
  }

  /** A forecast is due. */
  void take(long nowMillis, Miss miss) {
    double part = StrictMath.pow(0.5, (nowMillis - lastMillis) / dayMillis);
    foreseen = part * foreseen + miss.foreseen() * miss.foreseen();
    staying = part * staying + miss.staying() * miss.staying();
    level = part * level + miss.level() * miss.level();
    firstMillis = Math.min(firstMillis, nowMillis);
    lastMillis = nowMillis;
  }

  /** So it is only for who has been judged for about a day. */
  boolean isEarned() {
    return !isNew() && isSkilful();
  }

  /** So it is only for who has been judged for about a day, and was not good. */
  boolean isLost() {
    return !isNew() && !isSkilful();
  }

  private boolean isNew() {
    return lastMillis - firstMillis < TRIED * dayMillis;
  }

  private boolean isSkilful() {
    return foreseen < SKILFUL * Math.min(staying, level);
  }
}
