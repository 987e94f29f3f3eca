package io.starling.chaos.checker;

import static io.starling.chaos.checker.Outcome.APPLIED;
import static io.starling.chaos.checker.Outcome.NOT_APPLIED;
import static io.starling.chaos.checker.Outcome.UNKNOWN;
import static io.starling.chaos.checker.Script.gave;
import static io.starling.chaos.checker.Script.read;
import static io.starling.chaos.checker.Script.write;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A value that is written at tick 10 to 12 for 100 ticks, by clocks that are 5 apart at most. */
final class DeadlinesTest {
  private static final Call WRITE = new Call.WriteFor("k", "a", Duration.ofNanos(100));

  @Test
  void acceptsAValueUntilTheLastMomentAtWhichItMayBeThere() {
    assertEquals(true, explains(APPLIED, new Script().op(2, 117, 118, read("k"), gave("a"))));
    assertEquals(false, explains(APPLIED, new Script().op(2, 118, 119, read("k"), gave("a"))));
  }

  @Test
  void acceptsThatItIsGoneFromTheFirstMomentAtWhichItMayBe() {
    assertEquals(true, explains(APPLIED, new Script().op(2, 104, 105, read("k"), gave(null))));
    assertEquals(false, explains(APPLIED, new Script().op(2, 103, 104, read("k"), gave(null))));
  }

  @Test
  void letsWhatWasWrittenMeanwhileStay() {
    Script script = new Script().op(1, 50, 51, write("k", "b"), APPLIED);
    assertEquals(true, explains(APPLIED, script.op(2, 300, 301, read("k"), gave("b"))));
    assertEquals(false, explains(APPLIED, script.op(2, 302, 303, read("k"), gave(null))));
  }

  @Test
  void knowsNoLatestMomentForAWriteOfUnknownOutcome() {
    assertEquals(true, explains(UNKNOWN, new Script().op(2, 900, 901, read("k"), gave("a"))));
    assertEquals(true, explains(UNKNOWN, new Script().op(2, 900, 901, read("k"), gave(null))));
  }

  @Test
  void expectsNothingOfAWriteThatWasNotApplied() {
    assertEquals(true, explains(NOT_APPLIED, new Script().op(2, 20, 21, read("k"), gave(null))));
    assertEquals(false, explains(NOT_APPLIED, new Script().op(2, 20, 21, read("k"), gave("a"))));
  }

  @Test
  void doesNotCallAValueLostThatIsGoneInTime() {
    List<Operation> history = history(APPLIED, new Script().op(2, 300, 301, read("k"), gave(null)));
    assertEquals(List.of(), LostWriteCheck.check(history).lost());
    assertEquals(1, LostWriteCheck.check(history).acknowledged());
  }

  private static boolean explains(Outcome outcome, Script later) {
    return new LinearizabilityChecker().check(history(outcome, later))
        instanceof Verdict.Linearizable;
  }

  private static List<Operation> history(Outcome outcome, Script later) {
    Operation written = new Operation(1, 10, 12, WRITE, outcome);
    List<Operation> history = new ArrayList<>(later.history());
    history.add(written);
    Deadlines.end(written, Duration.ofNanos(5)).ifPresent(history::add);
    return history;
  }
}
