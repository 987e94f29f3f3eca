package io.starling.chaos.checker;

import static io.starling.chaos.checker.Outcome.APPLIED;
import static io.starling.chaos.checker.Script.gave;
import static io.starling.chaos.checker.Script.read;
import static io.starling.chaos.checker.Script.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Histories with which other checkers are shown to work, and the verdicts that were published with
 * them. A register that is 0 at first there is absent here.
 */
final class PublishedHistoriesTest {
  /** MIT 6.824, quiz 2 of 2017, section VII; the first example of Porcupine's own tests. */
  @Test
  void twoReadsThatOverlapAWriteMaySeeTheOldValueAndTheNewOne() {
    accepts(
        new Script()
            .op(0, 0, 100, write("x", "100"), APPLIED)
            .op(1, 25, 75, read("x"), gave("100"))
            .op(2, 30, 60, read("x"), gave(null)));
  }

  /** The second example of that quiz. */
  @Test
  void aReadThatBeginsWhenTheNewValueWasSeenMustNotSeeTheOldOne() {
    refuses(
        new Script()
            .op(0, 0, 100, write("x", "200"), APPLIED)
            .op(1, 10, 30, read("x"), gave("200"))
            .op(2, 40, 90, read("x"), gave(null)));
  }

  /** Porcupine, {@code TestZeroDuration}: calls that begin and end in one tick. */
  @Test
  void callsMayTakeNoTime() {
    accepts(
        new Script()
            .op(0, 0, 100, write("x", "100"), APPLIED)
            .op(1, 25, 75, read("x"), gave("100"))
            .op(2, 30, 30, read("x"), gave(null))
            .op(3, 30, 30, read("x"), gave(null)));
    refuses(
        new Script()
            .op(0, 0, 100, write("x", "200"), APPLIED)
            .op(1, 10, 10, read("x"), gave("200"))
            .op(2, 10, 10, read("x"), gave("200"))
            .op(3, 40, 90, read("x"), gave(null)));
  }

  /** A. Horn's checker (Horn and Kroening, FORTE 2015), the example that explains it. */
  @Test
  void aReadSeesAWriteThatOverlapsItAndNoneThatComesLater() {
    Script both = new Script().op(1, 0, 10, write("x", "1"), APPLIED);
    both.op(1, 16, 29, read("x"), gave("2"));
    accepts(both.op(2, 14, 25, write("x", "2"), APPLIED));
    Script later = new Script().op(1, 0, 10, write("x", "1"), APPLIED);
    later.op(1, 16, 29, read("x"), gave("2"));
    refuses(later.op(2, 35, 46, write("x", "2"), APPLIED));
  }

  /**
   * Porcupine, {@code c01-bad}: what one client of a store saw of its key 7. The second append is
   * missing from the read after it, and there again in the last one.
   */
  @Test
  void anAppendIsSeenAtOnceByWhoMadeIt() {
    String first = "x 0 0 y";
    String both = first + "x 0 3 y";
    Script script = new Script().op(0, 0, 1, read("7"), gave(null));
    script.op(0, 2, 3, new Call.Append("7", first), gave("7"));
    script.op(0, 4, 5, new Call.Append("7", "x 0 3 y"), gave("14"));
    accepts(script.op(0, 8, 9, read("7"), gave(both)));
    refuses(script.op(0, 6, 7, read("7"), gave(first)));
  }

  /** Jepsen's record of etcd, calls that timed out included; verdicts by Porcupine. */
  @Test
  void whatJepsenRecordedIsJudgedAsByOthers() throws IOException {
    List<JepsenHistory> histories = JepsenHistory.all();
    assertEquals(4, histories.size());
    for (JepsenHistory history : histories) {
      Verdict verdict = new LinearizabilityChecker().check(history.operations());
      assertEquals(history.linearizable(), verdict instanceof Verdict.Linearizable, history::name);
      assertFalse(verdict instanceof Verdict.Undecided, history::name);
    }
  }

  private static void accepts(Script script) {
    assertInstanceOf(
        Verdict.Linearizable.class, new LinearizabilityChecker().check(script.history()));
  }

  private static void refuses(Script script) {
    assertInstanceOf(
        Verdict.NotLinearizable.class, new LinearizabilityChecker().check(script.history()));
  }
}
