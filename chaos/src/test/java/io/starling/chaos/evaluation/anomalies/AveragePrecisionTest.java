package io.starling.chaos.evaluation.anomalies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AveragePrecisionTest {
  private static final boolean[] SECOND_AND_FOURTH = {false, true, false, true};

  @Test
  void isOneIfAllAnomaliesComeFirst() {
    assertEquals(1, AveragePrecision.of(new double[] {1, 4, 2, 3}, SECOND_AND_FOURTH));
  }

  @Test
  void addsThePrecisionAtEachAnomalyFound() {
    assertEquals(
        (1.0 / 2 + 2.0 / 4) / 2, AveragePrecision.of(new double[] {4, 3, 2, 1}, SECOND_AND_FOURTH));
  }

  @Test
  void isTheShareOfAnomaliesIfAllScoresAreTheSame() {
    assertEquals(0.5, AveragePrecision.of(new double[4], SECOND_AND_FOURTH));
  }
}
