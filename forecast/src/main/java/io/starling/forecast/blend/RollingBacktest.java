package io.starling.forecast.blend;

import io.starling.forecast.model.Model;
import io.starling.forecast.model.Model.Fitted;
import io.starling.forecast.model.Model.Learner;
import io.starling.forecast.model.Past;
import io.starling.forecast.model.Repetition;
import java.util.ArrayList;
import java.util.List;

/**
 * A rolling-origin backtest over the end of a series: at each of several origins, every model is
 * fitted to the earlier data and forecasts what follows.
 */
final class RollingBacktest {
  private static final int MOMENTS = 10;

  /** How much is looked at, in parts of the longest season and the farthest step together. */
  private static final double LOOKED_AT = 1.5;

  /** At least so much of a series is there to learn from at the first moment. */
  private static final double LEARNED_MIN = 2.0 / 3;

  private final double[] values;
  private final List<Player> players = new ArrayList<>();
  private final int[] moments;
  private final int steps;

  /** A model that could learn from all of the series. */
  record Player(String name, int family, Fitted fitted, double[][] said) {}

  RollingBacktest(List<List<Model>> families, double[] values, int[] seasons, int steps) {
    this.values = values;
    this.steps = steps;
    int longest = seasons.length == 0 ? 3 * steps : seasons[seasons.length - 1];
    int tested = (int) Math.min(LOOKED_AT * (steps + longest), values.length * (1 - LEARNED_MIN));
    int apart = Math.max(1, tested / MOMENTS);
    this.moments = new int[(tested + apart - 1) / apart];
    for (int i = 0; i < moments.length; i++) {
      moments[i] = values.length - tested + i * apart;
    }
    Past past = new Past(values, values.length - tested, seasons);
    for (int family = 0; family < families.size(); family++) {
      for (Model model : families.get(family)) {
        play(model, family, past);
      }
    }
    if (players.isEmpty()) {
      play(Repetition.ofLastValue(), 0, past);
    }
  }

  private void play(Model model, int family, Past past) {
    Learner learner = model.learner(past);
    if (learner == null) {
      return;
    }
    double[][] said = new double[moments.length][steps];
    for (int i = 0; i < moments.length; i++) {
      Fitted fitted = learner.learn(moments[i]);
      if (fitted == null) {
        return;
      }
      fitted.forecast(values, moments[i], 0, said[i]);
    }
    Fitted fitted = learner.learn(values.length);
    if (fitted != null) {
      players.add(new Player(model.name(), family, fitted, said));
    }
  }

  /** The models that could take part. */
  List<Player> players() {
    return players;
  }

  int moments() {
    return moments.length;
  }

  /** How many of the steps after a moment have come. */
  int due(int moment) {
    return Math.min(steps, values.length - moments[moment]);
  }

  /** What came {@code step} steps after a moment, from 0. */
  double actual(int moment, int step) {
    return values[moments[moment] + step];
  }

  /** How long before the end of the series that was, 1 for the last value. */
  int age(int moment, int step) {
    return values.length - moments[moment] - step;
  }
}
