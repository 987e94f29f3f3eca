package io.starling.forecast.shed;

import java.util.Locale;

/** Why a node sheds load, most urgent first. */
public enum Urgency {
  /** Requests wait for one of its event loops. */
  SATURATION(0.9),
  /** A forecast jump of its load would overload it. */
  SURGE(0.9),
  /** It is too likely to be over its threshold, now or at a forecast horizon. */
  OVERLOAD(1),
  /** It is busier than the others. */
  SHED(0.5);

  /**
   * A target is good if it gains this share of the best one's gain. A hash chooses among the good
   * ones, since other nodes may be deciding from the same reports.
   */
  final double goodShare;

  Urgency(double goodShare) {
    this.goodShare = goodShare;
  }

  /** A relief shares the load evenly in one step, beyond the move budget. */
  public boolean isRelief() {
    return this == SATURATION || this == SURGE;
  }

  /** Its name in reports and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
