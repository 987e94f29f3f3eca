package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.evaluation.policies.PolicyReport.Outcome;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PolicyTrialTest {
  private static final int SEGMENTS = 64;
  private static final int OPENS = 10 * 3600;
  private static final int DAYS = 8;

  /** Rises a little all day long; every day from ten to twelve some segments have much to do. */
  private static Loads openingHours() {
    double[] hours = new double[DAYS * 24];
    Arrays.setAll(hours, hour -> 1 + hour % 24 / 50.0);
    Loads calm = new RecordedLoads(Collections.nCopies(SEGMENTS, new Curve(hours, 3600)));
    return new Surge(calm, 0, SEGMENTS / 4, OPENS, PolicyTrial.DAY_SECONDS);
  }

  @Test
  void whoLooksAheadHasMovedSegmentsBeforeThePeakAndOthersHaveNot() {
    PolicyReport report =
        new PolicyTrial("opening hours", openingHours(), DAYS - 1, 1, 6, 0.75, 1)
            .of(List.of(DecisionKind.values()), Policy.of(Strategy.BALANCED), true);
    assertTrue(hasMovedInTheHourBefore(report, DecisionKind.ORACLE), () -> PolicyText.of(report));
    assertTrue(
        hasMovedInTheHourBefore(report, DecisionKind.PREDICTIVE), () -> PolicyText.of(report));
    assertFalse(
        hasMovedInTheHourBefore(report, DecisionKind.REACTIVE), () -> PolicyText.of(report));
    assertTrue(
        outcome(report, DecisionKind.PREDICTIVE).violationSeconds()
            < outcome(report, DecisionKind.REACTIVE).violationSeconds(),
        () -> PolicyText.of(report));
    assertEquals(0, outcome(report, DecisionKind.STATIC).moves());
    double hours = outcome(report, DecisionKind.STATIC).nodeHours();
    assertTrue(hours > 3 * 24 && hours < 6 * 24, "fewer nodes would do by night: " + hours);
    assertTrue(
        outcome(report, DecisionKind.ORACLE).nodeHours() > hours, "they come before the load");
  }

  private static boolean hasMovedInTheHourBefore(PolicyReport report, DecisionKind kind) {
    return movesUntil(report, kind, OPENS) > movesUntil(report, kind, OPENS - 3600 - 900);
  }

  private static int movesUntil(PolicyReport report, DecisionKind kind, int time) {
    return outcome(report, kind).periods().stream()
        .filter(period -> period.second() % PolicyTrial.DAY_SECONDS <= time)
        .filter(period -> period.second() % PolicyTrial.DAY_SECONDS > 0)
        .mapToInt(period -> period.roles() + period.copies())
        .max()
        .orElse(0);
  }

  private static Outcome outcome(PolicyReport report, DecisionKind kind) {
    return report.policies().stream()
        .filter(outcome -> outcome.policy() == kind)
        .findFirst()
        .orElseThrow();
  }
}
