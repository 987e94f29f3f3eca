package io.starling.node.cli.demo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.demo.ClusterObserver.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeakChecksTest {
  private static final Utilisation NORMAL = load(0.2, 0.2, 0.2);

  @Test
  void aCompletedForecastMoveCountsDespiteLaterNotes() {
    assertTrue(movedAhead("b", decision("a", "note"), decision("a", "forecast")));
  }

  @Test
  void aDecisionThatWasNotCarriedOutDoesNotCount() {
    assertFalse(movedAhead("a", decision("a", "forecast")));
  }

  @Test
  void movesWithOtherCausesDoNotCount() {
    assertFalse(movedAhead("b"));
    assertFalse(movedAhead("b", new Decision("a", -1, "forecast", "")));
    assertFalse(movedAhead("b", decision("a", "balance")));
    assertFalse(movedAhead("b", decision("c", "forecast")));
    assertFalse(movedAhead("b", decision("a", "operator"), decision("a", "forecast")));
  }

  @Test
  void everyNodeMustStayBelowTheThreshold() {
    assertTrue(PeakChecks.absorbed(NORMAL, load(0.5, 0.74, 0.5)).passed());
    assertFalse(PeakChecks.absorbed(NORMAL, load(0.5, 0.76, 0.5)).passed());
  }

  @Test
  void aHotSpotIsRelievedIfMovesBringEveryNodeWithinItsCapacity() {
    assertTrue(PeakChecks.relieved(7, load(0.5, 0.77, 0.5)).passed());
    assertFalse(PeakChecks.relieved(1, load(0.3, 1.1, 0.2)).passed());
    assertFalse(PeakChecks.relieved(0, NORMAL).passed());
  }

  @Test
  void aPeakThatDidNotArriveFails() {
    assertFalse(PeakChecks.absorbed(NORMAL, NORMAL).passed());
    assertFalse(PeakChecks.absorbed(load(0, 0, 0), load(0, 0, 0)).passed());
  }

  private static boolean movedAhead(String primaryNow, Decision... newestFirst) {
    return PeakChecks.movedAhead(
            PeakChecks.moves("forecast", List.of(newestFirst), List.of("a"), List.of(primaryNow))
                .size())
        .passed();
  }

  private static Decision decision(String node, String kind) {
    return new Decision(node, 0, kind, "");
  }

  private static Utilisation load(double first, double second, double third) {
    return new Utilisation(List.of(first, second, third));
  }
}
