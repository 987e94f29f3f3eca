package io.starling.forecast.network;

import io.starling.forecast.model.Past;
import org.jspecify.annotations.Nullable;

/**
 * A series encoded for the neural network. The inputs are the latest value and the values a day and
 * a week earlier; the target is the change from the day before. Values are scaled by the series'
 * deviation so that one network can train on many series.
 */
final class TrainingSeries {
  static final int UNITS = 8;

  /** Steps that errors are followed back through, and that warm the state up for a forecast. */
  static final int STRETCH = 48;

  private static final int INPUTS = 3;
  private static final GatedUnit UNIT = new GatedUnit(INPUTS, UNITS);

  private final double[] values;
  private final int known;
  private final int day;
  private final int week;
  private final double mean;
  private final double deviation;

  private TrainingSeries(Past past, int day, int week) {
    this.values = past.values();
    this.known = past.known();
    this.day = day;
    this.week = week;
    double sum = 0;
    double squares = 0;
    for (int i = 0; i < known; i++) {
      sum += values[i];
      squares += values[i] * values[i];
    }
    this.mean = sum / known;
    this.deviation = Math.sqrt(Math.max(1e-12, squares / known - mean * mean));
  }

  /** Null if the series has no rhythm, or too little of it is known. */
  static @Nullable TrainingSeries of(Past past) {
    int[] seasons = past.seasons();
    if (seasons.length == 0 || past.known() < 2 * seasons[0] + STRETCH) {
      return null;
    }
    boolean hasWeeks = seasons.length > 1 && past.known() >= 2 * seasons[1] + STRETCH;
    return new TrainingSeries(past, seasons[0], hasWeeks ? seasons[1] : seasons[0]);
  }

  /** Parameters of a network that has learned nothing. */
  static double[] untaught(long seed) {
    return UNIT.initialParameters(seed);
  }

  /** The first value of which everything is known that the network is told. */
  int first() {
    return Math.max(week, day + 1);
  }

  /** How many values there are to learn from. */
  int known() {
    return known;
  }

  int day() {
    return day;
  }

  private void tell(double[] series, int next, double[] input) {
    input[0] = (series[next - 1] - series[next - 1 - day]) / deviation;
    input[1] = (series[next - day] - mean) / deviation;
    input[2] = (series[next - week] - series[next - day]) / deviation;
  }

  /**
   * The gradient of the mean square error over a stretch.
   *
   * @param state of the units before it; replaced by that after it
   */
  double[] gradient(double[] parameters, double[] state, int from, int to) {
    GatedUnit.Step[] steps = new GatedUnit.Step[to - from];
    double[] errors = new double[steps.length];
    for (int i = 0; i < steps.length; i++) {
      int next = from + i;
      steps[i] = UNIT.new Step();
      tell(values, next, steps[i].input());
      double said = steps[i].forward(parameters, state);
      System.arraycopy(steps[i].after(), 0, state, 0, UNITS);
      double departure = (values[next] - values[next - day]) / deviation;
      // Beyond one deviation an error pulls no harder: outliers are not to be learned.
      errors[i] = Math.clamp(said - departure, -1, 1) / steps.length;
    }
    double[] gradient = new double[UNIT.parameterCount()];
    double[] back = new double[UNITS];
    for (int i = steps.length - 1; i >= 0; i--) {
      steps[i].backward(parameters, errors[i], back, gradient);
    }
    return gradient;
  }

  /** Foresees what follows the first {@code end} values of the series, as it is by now. */
  void forecast(double[] parameters, double[] series, int end, double[] ahead) {
    int reach = first();
    int warm = Math.min(STRETCH, end - reach);
    double[] line = new double[reach + warm + ahead.length];
    System.arraycopy(series, end - reach - warm, line, 0, reach + warm);
    GatedUnit.Step step = UNIT.new Step();
    double[] state = new double[UNITS];
    for (int i = reach; i < line.length; i++) {
      tell(line, i, step.input());
      double said = step.forward(parameters, state);
      System.arraycopy(step.after(), 0, state, 0, UNITS);
      if (i >= reach + warm) {
        line[i] = line[i - day] + said * deviation;
        ahead[i - reach - warm] = line[i];
      }
    }
  }
}
