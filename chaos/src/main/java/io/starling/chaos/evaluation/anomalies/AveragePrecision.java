package io.starling.chaos.evaluation.anomalies;

import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The area under the curve of precision over recall, as the sum of its steps. Every row counts for
 * itself: none is credited because another one in the same window was found ("point adjustment"),
 * with which random scores look excellent. Random scores get the share of anomalous rows.
 */
final class AveragePrecision {
  private AveragePrecision() {}

  static double of(double[] scores, boolean[] anomalous) {
    int[] order =
        IntStream.range(0, scores.length)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> -scores[i]))
            .mapToInt(i -> i)
            .toArray();
    double area = 0;
    int found = 0;
    int foundBefore = 0;
    for (int i = 0; i < order.length; i++) {
      found += anomalous[order[i]] ? 1 : 0;
      if (i + 1 == order.length || scores[order[i + 1]] < scores[order[i]]) {
        area += (found - foundBefore) * (double) found / (i + 1);
        foundBefore = found;
      }
    }
    return found == 0 ? 0 : area / found;
  }
}
