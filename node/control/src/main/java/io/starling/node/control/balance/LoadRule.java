package io.starling.node.control.balance;

import java.util.Locale;

/** The rules that move load, in the order in which they are asked. */
enum LoadRule {
  SATURATION(Priority.SATURATION),
  SURGE(Priority.SATURATION),
  OVERLOAD(Priority.OVERLOAD),
  LAST_RESORT(Priority.OVERLOAD),
  SHED(Priority.SHED);

  final Priority priority;

  LoadRule(Priority priority) {
    this.priority = priority;
  }

  /** Its name in reports and metrics. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
