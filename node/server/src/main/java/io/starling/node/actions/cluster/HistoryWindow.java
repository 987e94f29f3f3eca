package io.starling.node.actions.cluster;

import io.starling.forecast.history.Resolution;
import java.util.Arrays;

/** The time scales of a history report. The steps are those that the controller forecasts in. */
enum HistoryWindow {
  SECOND(Resolution.SECOND, 5, 58, 36),
  MINUTE(Resolution.MINUTE, 1, 360, 60),
  HOUR(Resolution.HOUR, 1, 168, 24);

  /** Load is recorded once a second, so a step is complete only this long after its end. */
  private static final long RECORDING_DELAY_MILLIS = 2_500;

  final Resolution resolution;
  final int cellsPerStep;
  final int stepsShown;
  final int stepsAhead;

  HistoryWindow(Resolution resolution, int cellsPerStep, int stepsShown, int stepsAhead) {
    this.resolution = resolution;
    this.cellsPerStep = cellsPerStep;
    this.stepsShown = stepsShown;
    this.stepsAhead = stepsAhead;
  }

  static HistoryWindow named(String name) {
    return Arrays.stream(values())
        .filter(window -> window.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("step must be second, minute or hour"));
  }

  int stepSeconds() {
    return cellsPerStep * resolution.stepSeconds();
  }

  long stepMillis() {
    return 1000L * stepSeconds();
  }

  /** Whether a new primary receives this history. Seconds stay on the node that recorded them. */
  boolean followsPrimary() {
    return resolution != Resolution.SECOND;
  }

  /** The steps that a forecast is fitted to: all but the two that may be partly overwritten. */
  int stepsKept() {
    return resolution.cells() / cellsPerStep - 2;
  }

  /** The end of the last complete step. */
  long endMillis(long nowMillis) {
    return Math.floorDiv(nowMillis - RECORDING_DELAY_MILLIS, stepMillis()) * stepMillis();
  }
}
