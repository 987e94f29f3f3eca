package io.starling.forecast.network;

import io.starling.forecast.model.Model;
import io.starling.forecast.model.Past;
import org.jspecify.annotations.Nullable;

/**
 * A recurrent network that learns how a load departs from the day before. Trained on the one series
 * that it is to foresee, for a bounded number of steps; that takes tenths of a second, so it is no
 * part of the standard blend. What a node trains is a {@link SharedNetwork}.
 */
public final class RecurrentNetwork implements Model {
  private static final long SEED = 1;

  /** How often the past is gone through at first; later only what is new is learned. */
  private static final int PASSES = 12;

  @Override
  public String name() {
    return "recurrent-network";
  }

  @Override
  public @Nullable Learner learner(Past past) {
    TrainingSeries lesson = TrainingSeries.of(past);
    return lesson == null ? null : new Training(lesson)::learn;
  }

  private static final class Training {
    private final TrainingSeries lesson;
    private final Adam parameters = new Adam(TrainingSeries.untaught(SEED));
    private int learned;

    Training(TrainingSeries lesson) {
      this.lesson = lesson;
      this.learned = lesson.first();
    }

    Fitted learn(int end) {
      int first = lesson.first();
      int passes = learned == first ? PASSES : 1;
      int from = learned == first ? first : Math.max(first, learned - TrainingSeries.STRETCH);
      for (int pass = 0; pass < passes; pass++) {
        double[] state = new double[TrainingSeries.UNITS];
        for (int at = from; at < end; at += TrainingSeries.STRETCH) {
          int to = Math.min(end, at + TrainingSeries.STRETCH);
          parameters.step(lesson.gradient(parameters.current(), state, at, to));
        }
      }
      learned = end;
      double[] found = parameters.values();
      return (later, now, fresh, ahead) -> lesson.forecast(found, later, now, ahead);
    }
  }
}
