package io.starling.chaos.evaluation.anomalies;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.evaluation.anomalies.PcaResidual.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PcaResidualTest {
  @Test
  void leavesNothingOfWhatGoesTogetherAndMuchOfWhatDoesNot() {
    SplittableRandom random = new SplittableRandom(1);
    double[][] rows = new double[1000][];
    Arrays.setAll(
        rows,
        i -> {
          double load = random.nextGaussian();
          double other = random.nextGaussian();
          return new double[] {load, 2 * load + 0.01 * random.nextGaussian(), -load, other};
        });
    PcaResidual residual = new PcaResidual(Kind.PLAIN, rows, Duration.ofSeconds(10));
    assertTrue(residual.score(60, new double[] {2, 4, -2, 1}) < 0.01);
    assertTrue(residual.score(61, new double[] {2, -4, -2, 1}) > 1);
  }

  @Test
  void findsTheEigenvaluesOfASymmetricMatrix() {
    SymmetricEigen eigen = SymmetricEigen.of(new double[][] {{2, 1}, {1, 2}});
    double[] values = eigen.values().clone();
    Arrays.sort(values);
    assertArrayEquals(new double[] {1, 3}, values, 1e-12);
  }
}
