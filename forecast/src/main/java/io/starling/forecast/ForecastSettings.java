package io.starling.forecast;

import io.starling.forecast.model.Model;
import java.util.ArrayList;
import java.util.List;

/**
 * What a forecaster is to do.
 *
 * @param stepsMax how far ahead it will be asked for, 1 or more: it learns for these distances
 * @param families the models to blend; those of a family err alike
 * @param seasons lengths of the rhythms in steps, each a multiple of the one before; none to have
 *     them found
 */
public record ForecastSettings(int stepsMax, List<List<Model>> families, List<Integer> seasons) {
  public ForecastSettings {
    if (stepsMax < 1) {
      throw new IllegalArgumentException(
          "the forecast horizon must be at least 1 step, not " + stepsMax);
    }
    for (int i = 0; i < seasons.size(); i++) {
      int length = seasons.get(i);
      int shorter = i == 0 ? 1 : seasons.get(i - 1);
      if (length <= shorter || length % shorter != 0) {
        throw new IllegalArgumentException(
            "invalid season lengths "
                + seasons
                + ": each must be a larger multiple of the previous one");
      }
    }
    families = List.copyOf(families);
    seasons = List.copyOf(seasons);
  }

  /** The standard blend, which finds the seasons by itself. */
  public static ForecastSettings upTo(int stepsMax) {
    return new ForecastSettings(stepsMax, Models.blended(), List.of());
  }

  /** The same with one model alone. */
  public ForecastSettings with(Model model) {
    return new ForecastSettings(stepsMax, List.of(List.of(model)), seasons);
  }

  /** The same with one model more, which errs in its own way. */
  ForecastSettings withAlso(Model model) {
    List<List<Model>> more = new ArrayList<>(families);
    more.add(List.of(model));
    return new ForecastSettings(stepsMax, more, seasons);
  }

  /** The same with seasons that are known. */
  public ForecastSettings withSeasons(List<Integer> lengths) {
    return new ForecastSettings(stepsMax, families, lengths);
  }
}
