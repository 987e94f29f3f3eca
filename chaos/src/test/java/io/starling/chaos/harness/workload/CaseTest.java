package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.checker.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A key is written, and nobody knows whether that has happened. */
final class CaseTest {
  private static final KeyFamily KEYS = new KeyFamily("a", "a", 1, 1);
  private static final String KEY = KEYS.register();

  private final List<Operation> history = new ArrayList<>();
  private long now;

  private Operation operation(Call call, Outcome outcome) {
    now += 10;
    return new Operation(1, now, now + 5, call, outcome);
  }

  private Verdict verdictIfItIsThereInTheEnd() {
    Case closed =
        new Case(KEYS, history)
            .closedBy(List.of(operation(new Call.Read(KEY), new Outcome.Returned(null))));
    Operation last = operation(new Call.Read(KEY), new Outcome.Returned("x"));
    return new LinearizabilityChecker().check(closed.with(List.of(last)));
  }

  @Test
  void itMayBeThereInTheEndIfItWasNeverSeen() {
    history.add(operation(new Call.Write(KEY, "x"), Outcome.UNKNOWN));
    assertInstanceOf(Verdict.Linearizable.class, verdictIfItIsThereInTheEnd());
    assertTrue(new Case(KEYS, history).mayComeBack(KEY));
    assertFalse(new Case(KEYS, history).mayComeBack(KEYS.lock()));
  }

  @Test
  void itMustNotComeBackOnceItWasSeenAndDeleted() {
    history.add(operation(new Call.Write(KEY, "x"), Outcome.UNKNOWN));
    history.add(operation(new Call.Read(KEY), new Outcome.Returned("x")));
    history.add(operation(new Call.Delete(KEY), Outcome.APPLIED));
    assertInstanceOf(Verdict.NotLinearizable.class, verdictIfItIsThereInTheEnd());
  }
}
