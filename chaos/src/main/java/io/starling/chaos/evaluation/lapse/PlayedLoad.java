package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.policies.Curve;

/**
 * The load of a service, of which most is on a few neighbouring segments at a time: over the day
 * they wander once around, every day the same way.
 */
final class PlayedLoad {
  static final int DAY_SECONDS = 86_400;

  /** Of all segments, those that are hot at a time. */
  private static final double HOT_PART = 0.1;

  /** Of all load, what is on them. */
  private static final double HOT_SHARE = 0.6;

  private final Curve service;
  private final int segments;
  private final int fromSecond;
  private final int peakSecond;
  private final double peak;

  /**
   * @param service that is known for several days, the last of which is played
   * @param fromSecond of that day
   */
  PlayedLoad(Curve service, int segments, int fromSecond) {
    this.service = service;
    this.segments = segments;
    this.fromSecond = fromSecond;
    int highest = playedDay();
    for (int second = highest; second < playedDay() + DAY_SECONDS; second += 60) {
      highest = service.at(second) > service.at(highest) ? second : highest;
    }
    this.peakSecond = highest;
    this.peak = service.at(highest);
  }

  /** When most is asked on the day that is played. */
  int peakSecond() {
    return peakSecond;
  }

  /** When the day begins that is played. */
  int playedDay() {
    return (service.seconds() / DAY_SECONDS - 1) * DAY_SECONDS;
  }

  /** When what is played begins. */
  int playedFrom() {
    return playedDay() + fromSecond;
  }

  /** What is asked in all, as a part of the played day's peak. */
  double total(double second) {
    return service.at(second) / peak;
  }

  /** The part of all that is on a segment. */
  double share(int segment, double second) {
    double centre = second % DAY_SECONDS / DAY_SECONDS * segments;
    double away = Math.abs(segment + 0.5 - centre);
    double distance = Math.min(away, segments - away);
    double half = HOT_PART * segments / 2;
    double hot = Math.clamp(half + 0.5 - distance, 0, 1) / (2 * half);
    return (1 - HOT_SHARE) / segments + HOT_SHARE * hot;
  }

  /** Whether a segment is asked for more than others are on average. */
  boolean isHot(int segment, double second) {
    return share(segment, second) > 1.0 / segments;
  }

  int segments() {
    return segments;
  }
}
