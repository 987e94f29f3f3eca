package io.starling.chaos.evaluation.lapse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReportedDecisionsTest {
  @Test
  void keepsWhatANodeHasForgottenMeanwhile() throws IOException {
    ArrayDeque<String> told = new ArrayDeque<>(List.of("1 a\n2 b\n", "busy", "2 b\n3 c\n"));
    ReportedDecisions decisions =
        new ReportedDecisions(
            List.of(() -> {
              String next = told.removeFirst();
              if (next.equals("busy")) {
                throw new IOException(next);
              }
              return next;
            }));
    decisions.ask();
    decisions.ask();
    assertEquals(List.of("1 a", "2 b", "3 c"), List.copyOf(decisions.all()));
  }
}
