package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WallClocksTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final WallClocks clocks = new WallClocks();

  private static Operation written() {
    long now = System.nanoTime();
    Call write = new Call.WriteFor("key", "value", Duration.ofSeconds(1));
    return new Operation(0, now, now, write, Outcome.APPLIED);
  }

  /** For how long nobody can say whether the value is there. */
  private Duration doubt(Operation written) {
    List<Operation> both = clocks.withDeadlines(List.of(written));
    assertEquals(2, both.size());
    Operation end = both.getLast();
    return Duration.ofNanos(end.completedAt() - end.invokedAt());
  }

  @Test
  void letDeadlinesBeKnownWhileTheyAgree() {
    assertTrue(doubt(written()).compareTo(Duration.ofSeconds(1)) < 0);
  }

  @Test
  void leaveOpenWhenValuesGoThatWereThereWhenTheyDiffered() {
    Operation before = written();
    clocks.differ(HOUR);
    Operation meanwhile = written();
    clocks.agree();
    Operation after = written();
    assertTrue(doubt(before).compareTo(HOUR) > 0);
    assertTrue(doubt(meanwhile).compareTo(HOUR) > 0);
    assertTrue(doubt(after).compareTo(Duration.ofSeconds(1)) < 0);
  }

  @Test
  void reopenWhatWasClosedBeforeTheyDiffered() {
    List<Operation> known = clocks.withDeadlines(List.of(written()));
    assertEquals(known, clocks.withLaterDeadlines(known));
    clocks.differ(HOUR);
    clocks.agree();
    Operation end = clocks.withLaterDeadlines(known).getLast();
    assertEquals(HOUR.toNanos(), end.completedAt() - known.getLast().completedAt());
    assertEquals(HOUR.toNanos(), known.getLast().invokedAt() - end.invokedAt());
  }

  @Test
  void differUntilTheLastIsRight() {
    clocks.differ(HOUR);
    clocks.differ(HOUR);
    clocks.agree();
    assertTrue(doubt(written()).compareTo(HOUR) > 0);
    clocks.agree();
    assertTrue(doubt(written()).compareTo(Duration.ofSeconds(1)) < 0);
  }
}
