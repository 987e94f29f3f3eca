package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** What segments are asked for, and what is foreseen of it. Seconds are those of the run. */
public interface Demand {
  /** Cores that the primary of a segment needs to answer everything. */
  double cores(int segment, int second);

  /**
   * A step has begun: time to look ahead.
   *
   * @param primary the node that leads a segment
   */
  default void begin(int second, IntUnaryOperator primary) {}

  /** How far ahead the moments are that are foreseen, the nearest first. */
  default List<Duration> distances() {
    return List.of();
  }

  /**
   * What a node shows of a segment's demand.
   *
   * @param measured as its meter has it
   * @param perCore what the node bears for each core that the primary needs
   */
  default ResourceVector foresee(int segment, ResourceVector measured, ResourceVector perCore) {
    return measured;
  }
}
