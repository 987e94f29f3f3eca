package io.starling.chaos.evaluation.policies;

/**
 * For two hours some adjacent segments are asked for four times as much. It takes a minute to rise.
 *
 * @param first of the segments
 * @param count of them
 * @param beginSecond of the first time
 * @param everySeconds until the next
 */
record Surge(Loads calm, int first, int count, int beginSecond, int everySeconds) implements Loads {
  private static final double MORE = 3;
  private static final double RISE_SECONDS = 60;
  private static final int LASTS_SECONDS = 2 * 3600;

  @Override
  public int segments() {
    return calm.segments();
  }

  @Override
  public int seconds() {
    return calm.seconds();
  }

  @Override
  public double at(int segment, int second) {
    double load = calm.at(segment, second);
    if (segment < first || segment >= first + count || second < beginSecond) {
      return load;
    }
    int since = (second - beginSecond) % everySeconds;
    return since < LASTS_SECONDS ? load * (1 + MORE * Math.min(1, since / RISE_SECONDS)) : load;
  }
}
