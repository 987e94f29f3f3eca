package io.starling.chaos.evaluation.policies;

/** How much each segment is asked for over time, in some unit. Always the same for a moment. */
interface Loads {
  int segments();

  /** How long this is known for. */
  int seconds();

  /**
   * The load in a moment.
   *
   * @param second from the beginning; before it and after the end all is as it is there
   */
  double at(int segment, int second);
}
