package io.starling.forecast.blend;

import io.starling.forecast.blend.RollingBacktest.Player;
import java.util.List;

/**
 * How much each model counts at each distance: by its mean error in the rehearsal, a little more
 * steeply than the inverse square. The errors of neighbouring distances are taken together, since
 * there are only few.
 */
final class Weights {
  private static final double TINY = 1e-6;

  private Weights() {}

  /**
   * @param day the length of the shortest season, or 0
   * @return for each step, from 0, a weight for each player
   */
  static double[][] of(RollingBacktest rehearsal, int steps, int day) {
    List<Player> players = rehearsal.players();
    double[][] weights = new double[steps][players.size()];
    double[] errors = new double[steps + 1];
    double[] counts = counts(rehearsal, steps);
    for (int m = 0; m < players.size(); m++) {
      Player player = players.get(m);
      sumErrors(rehearsal, player, errors);
      int family = player.family();
      long kin = players.stream().filter(other -> other.family() == family).count();
      for (int i = 0; i < steps; i++) {
        int from = i - i / 2;
        int to = Math.min(steps, i + i / 2 + 1);
        double error = (errors[to] - errors[from]) / Math.max(1, counts[to] - counts[from]) + TINY;
        double bad = error * error * Math.sqrt(error);
        weights[i][m] = 1 / (bad * (1 + (kin - 1) * likeness(i, day)));
      }
    }
    return weights;
  }

  /**
   * How much the models of a family are one. About the next values they disagree; a day ahead they
   * make half of their mistakes together, and would outvote the others.
   */
  private static double likeness(int step, int day) {
    return day == 0 ? 0 : Math.clamp((step - day / 4.0) / (day * 1.5), 0, 0.5);
  }

  /** Sums up to each step. */
  private static void sumErrors(RollingBacktest rehearsal, Player player, double[] sums) {
    for (int i = 0; i + 1 < sums.length; i++) {
      double sum = 0;
      for (int k = 0; k < rehearsal.moments() && i < rehearsal.due(k); k++) {
        sum += Math.abs(player.said()[k][i] - rehearsal.actual(k, i));
      }
      sums[i + 1] = sums[i] + sum;
    }
  }

  private static double[] counts(RollingBacktest rehearsal, int steps) {
    double[] counts = new double[steps + 1];
    for (int i = 0; i < steps; i++) {
      int due = 0;
      while (due < rehearsal.moments() && i < rehearsal.due(due)) {
        due++;
      }
      counts[i + 1] = counts[i] + due;
    }
    return counts;
  }
}
