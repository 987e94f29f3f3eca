package io.starling.chaos.evaluation.anomalies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WindowedGaussianTest {
  /** The expected values come from the C library's erfc. */
  @ParameterizedTest
  @CsvSource({
    "0, 5.000000000000000e-01",
    "1, 1.586552539314571e-01",
    "2.99, 1.394887235492250e-03",
    "3, 1.349898031630096e-03",
    "5, 2.866515718791946e-07",
    "8.3, 5.205569744890287e-17",
    "30, 4.906713927148764e-198"
  })
  void theNormalTailIsRightToTwelveDigits(double z, double expected) {
    assertEquals(expected, WindowedGaussian.tail(z), expected * 1e-12);
  }
}
