package io.starling.forecast.foresight;

/**
 * Tracks whether forecasts at one horizon have clearly beaten two baselines over about the last
 * day: the latest value and the mean.
 *
 * <p>The mean is needed for loads that are noise around a constant level. There a forecast beats
 * the latest value just by knowing the level, without predicting any change.
 */
final class ForecastSkill {
  /** Of the squared errors of the better guess: what is left to chance stays above it. */
  private static final double SKILFUL = 0.75;

  /** Of the day: whoever has been judged for less is a newcomer. */
  private static final double TRIED = 0.8;

  private final double dayMillis;
  private long firstMillis = Long.MAX_VALUE;
  private long lastMillis;
  private double forecast;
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
    forecast = part * forecast + miss.foreseen() * miss.foreseen();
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
    return forecast < SKILFUL * Math.min(staying, level);
  }
}
