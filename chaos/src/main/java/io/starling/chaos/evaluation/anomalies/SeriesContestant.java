package io.starling.chaos.evaluation.anomalies;

import com.amazon.randomcutforest.RandomCutForest;
import io.starling.forecast.anomaly.SeriesDetector;
import java.util.List;
import java.util.function.Supplier;

/**
 * A detector for one series.
 *
 * @param begin makes one that has seen nothing
 */
record SeriesContestant(String name, Supplier<Watch> begin) {
  /** Is told each sample once, in order, and scores it: the more unusual, the higher. */
  @FunctionalInterface
  interface Watch {
    double score(long epochSecond, double value);
  }

  /** Points of one value each: longer ones did worse on the tuning half. */
  private static final int SHINGLE = 1;

  private static final int TREES = 50;
  private static final int SAMPLES_OF_TREE = 256;

  static List<SeriesContestant> all() {
    return List.of(
        new SeriesContestant("Starling", () -> new SeriesDetector()::score),
        new SeriesContestant("Random Cut Forest", SeriesContestant::randomCutForest),
        new SeriesContestant("windowed Gaussian", () -> new WindowedGaussian()::score));
  }

  double[] scores(LabelledSeries series) {
    Watch watch = begin.get();
    double[] scores = new double[series.size()];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = watch.score(series.epochSeconds()[i], series.values()[i]);
    }
    return scores;
  }

  private static Watch randomCutForest() {
    RandomCutForest forest =
        RandomCutForest.builder()
            .dimensions(SHINGLE)
            .shingleSize(SHINGLE)
            .numberOfTrees(TREES)
            .sampleSize(SAMPLES_OF_TREE)
            .randomSeed(1)
            .build();
    return (epochSecond, value) -> {
      float[] point = {(float) value};
      double score = forest.getAnomalyScore(point);
      forest.update(point);
      return score;
    };
  }
}
