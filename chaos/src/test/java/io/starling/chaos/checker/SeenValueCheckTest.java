package io.starling.chaos.checker;

import static io.starling.chaos.checker.Outcome.APPLIED;
import static io.starling.chaos.checker.Outcome.NOT_APPLIED;
import static io.starling.chaos.checker.Script.batch;
import static io.starling.chaos.checker.Script.gave;
import static io.starling.chaos.checker.Script.gaveAll;
import static io.starling.chaos.checker.Script.read;
import static io.starling.chaos.checker.Script.write;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SeenValueCheckTest {
  private static Script twoWrites() {
    return new Script()
        .op(1, 0, 1, write("k", "old"), APPLIED)
        .op(1, 2, 3, write("k", "new"), APPLIED);
  }

  private static void assertWrong(int count, Script script) {
    assertEquals(count, SeenValueCheck.check(script.history()).size());
  }

  @Test
  void allowsThatAWriteIsLostThatNobodyHasRead() {
    assertWrong(0, twoWrites().op(2, 4, 5, read("k"), gave("old")));
    assertWrong(0, twoWrites().op(2, 4, 5, read("k"), gave(null)));
  }

  @Test
  void findsAReadThatGoesBackBehindAnEarlierOne() {
    Script seen = twoWrites().op(2, 4, 5, read("k"), gave("new"));
    assertWrong(1, seen.op(3, 6, 7, read("k"), gave("old")));
    assertWrong(2, seen.op(3, 8, 9, read("k"), gave(null)));
  }

  @Test
  void findsAValueThatIsBackAfterItWasSeenToBeDeleted() {
    Script deleted =
        twoWrites()
            .op(2, 4, 5, read("k"), gave("new"))
            .op(1, 6, 7, new Call.Delete("k"), gave("1"))
            .op(2, 8, 9, read("k"), gave(null));
    assertWrong(0, deleted);
    assertWrong(1, deleted.op(3, 10, 11, read("k"), gave("new")));
  }

  @Test
  void takesAnAbsentKeyForOneThatWasNeverThereUnlessAValueWasSeen() {
    Script late = new Script().op(2, 0, 1, read("k"), gave(null));
    late.op(1, 2, 3, write("k", "v"), APPLIED).op(1, 4, 5, new Call.Delete("k"), gave("1"));
    assertWrong(0, late.op(2, 6, 7, read("k"), gave(null)).op(2, 8, 9, read("k"), gave("v")));
  }

  @Test
  void allowsReadsAtTheSameTimeToDiffer() {
    Script seen = twoWrites().op(2, 4, 6, read("k"), gave("new"));
    assertWrong(0, seen.op(3, 5, 7, read("k"), gave("old")));
  }

  @Test
  void allowsWhatAnUnansweredWriteMayStillDo() {
    Script late = new Script().unknown(1, 0, write("k", "late"));
    late.op(1, 2, 3, write("k", "new"), APPLIED).op(2, 4, 5, read("k"), gave("new"));
    assertWrong(0, late.op(3, 6, 7, read("k"), gave("late")));
  }

  @Test
  void findsAValueThatNobodyWrote() {
    Script refused = new Script().op(1, 0, 1, write("k", "refused"), NOT_APPLIED);
    assertWrong(1, refused.op(2, 2, 3, read("k"), gave("refused")));
  }

  @Test
  void looksAtEachKeyOfABatch() {
    Script pair = new Script().op(1, 0, 1, batch("a", "1", "b", "1"), APPLIED);
    pair.op(1, 2, 3, batch("a", "2", "b", "2"), APPLIED);
    Call both = new Call.BatchRead(List.of("a", "b"));
    pair.op(2, 4, 5, both, gaveAll("2", "2"));
    assertWrong(1, pair.op(2, 6, 7, both, gaveAll("2", "1")));
  }
}
