package io.starling.forecast.blend;

import io.starling.forecast.blend.RollingBacktest.Player;
import io.starling.forecast.model.Model;
import io.starling.forecast.model.Model.Fitted;
import java.util.Arrays;
import java.util.List;

/**
 * Several models as one. Each counts by how well it foresaw the latest part of the series, for each
 * distance on its own: the best one for the next minute is seldom the best for tomorrow. Immutable.
 */
public final class Blend {
  private final List<String> names;
  private final List<Fitted> members;
  private final double[][] weights;
  private final Misses misses;

  private Blend(List<Player> players, double[][] weights, Misses misses) {
    this.names = players.stream().map(Player::name).toList();
    this.members = players.stream().map(Player::fitted).toList();
    this.weights = weights;
    this.misses = misses;
  }

  /**
   * Has the models learn a series, and weighs them.
   *
   * @param families models; those of a family err alike. If all need more values, the last one is
   *     repeated
   * @param values 1 or more, without gaps
   * @param seasons lengths of the rhythms in steps, the shortest first
   * @param steps how far ahead it will be asked
   */
  public static Blend of(List<List<Model>> families, double[] values, int[] seasons, int steps) {
    int day = seasons.length == 0 ? 0 : seasons[0];
    RollingBacktest rehearsal = new RollingBacktest(families, values, seasons, steps);
    double[][] weights = Weights.of(rehearsal, steps, day);
    double[][] errors = errors(rehearsal, weights);
    return new Blend(rehearsal.players(), weights, Misses.of(rehearsal, errors, steps, day));
  }

  private static double[][] errors(RollingBacktest rehearsal, double[][] weights) {
    List<Player> players = rehearsal.players();
    double[] said = new double[players.size()];
    double[] weighed = new double[players.size()];
    double[][] errors = new double[rehearsal.moments()][];
    for (int k = 0; k < errors.length; k++) {
      errors[k] = new double[rehearsal.due(k)];
      for (int i = 0; i < errors[k].length; i++) {
        for (int m = 0; m < said.length; m++) {
          said[m] = players.get(m).said()[k][i];
          weighed[m] = weights[i][m];
        }
        double blended = TrimmedMean.of(said, weighed, said.length);
        errors[k][i] = Math.abs(blended - rehearsal.actual(k, i));
      }
    }
    return errors;
  }

  /**
   * Foresees what follows the first {@code end} values.
   *
   * @param fresh how many of them have come since it learned
   * @param ahead is filled: what is expected 1, 2, ... steps ahead
   */
  public void forecast(double[] values, int end, int fresh, double[] ahead) {
    double[][] said = new double[members.size()][ahead.length];
    for (int m = 0; m < said.length; m++) {
      members.get(m).forecast(values, end, fresh, said[m]);
    }
    double[] atStep = new double[said.length];
    double[] weighed = new double[said.length];
    for (int i = 0; i < ahead.length; i++) {
      for (int m = 0; m < said.length; m++) {
        atStep[m] = said[m][i];
        weighed[m] = weights[i][m];
      }
      ahead[i] = TrimmedMean.of(atStep, weighed, said.length);
    }
  }

  /**
   * How much a model counts, of 1 for all together; 0 if it takes no part.
   *
   * @param step ahead, from 1
   */
  public double share(String name, int step) {
    int member = names.indexOf(name);
    double[] atStep = weights[step - 1];
    return member < 0 ? 0 : atStep[member] / Arrays.stream(atStep).sum();
  }

  /**
   * How far off it will be on average.
   *
   * @param step ahead, from 1
   * @param fresh how many values have come since it learned
   */
  public double error(int step, int fresh) {
    return misses.expected(step - 1, fresh);
  }
}
