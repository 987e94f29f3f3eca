package io.starling.gossip.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member c has lost its votes. */
final class VoteRecallTest {
  private static final Duration PHASE = ChainSettings.DEFAULT.phaseTimeout().plusMillis(1);

  @Test
  void itAdoptsAVoteThatOnlyItsProposerStillKnows() {
    Dialogue dialogue = forgetful("abc");
    Configuration next = Cast.configuration(2, "b/abc");
    dialogue.proposeAsPrimary('a', next);
    dialogue.lose('a', 'b');
    dialogue.settle();
    assertNull(stateOfC(dialogue).accepted());

    round(dialogue);
    round(dialogue);
    assertFalse(stateOfC(dialogue).forgetful());
    assertEquals(next, stateOfC(dialogue).accepted().value());
  }

  @Test
  void oneOtherMemberOfThreeDecidesNothingWithIt() {
    Dialogue dialogue = forgetful("abc");
    dialogue.propose('b', Cast.configuration(2, "b/abc"));
    dialogue.node('b').sync();
    dialogue.lose('b', 'a');
    for (int i = 0; i < 10; i++) {
      dialogue.waitAt('c', PHASE);
      dialogue.lose('c', 'a');
      dialogue.settle();
    }
    assertTrue(stateOfC(dialogue).forgetful());
    assertEquals(1, dialogue.node('b').chain().known().epoch());
  }

  @Test
  void withAMemberOfFiveAwayItVotesAgainInTheNextEpoch() {
    Dialogue dialogue = forgetful("abcde");
    for (int i = 0; i < 4; i++) {
      dialogue.waitAt('c', PHASE);
      dialogue.lose('c', 'e');
      dialogue.settle();
    }
    assertTrue(stateOfC(dialogue).forgetful());
    dialogue.waitAt('a', ChainSettings.DEFAULT.finishDelay().multipliedBy(3));
    dialogue.settle();
    assertEquals(2, stateOfC(dialogue).known().epoch());
    assertFalse(stateOfC(dialogue).forgetful());
  }

  @Test
  void aNonMemberDoesNotWaitForTheMemberThatItMayReplace() {
    Dialogue dialogue = new Dialogue("abcd", Cast.configuration(1, "a/abd"));
    dialogue.node('c').chain().forget(() -> {});
    for (int i = 0; i < 2; i++) {
      assertTrue(stateOfC(dialogue).forgetful());
      dialogue.waitAt('c', PHASE);
      dialogue.lose('c', 'd');
      dialogue.settle();
    }
    assertFalse(stateOfC(dialogue).forgetful());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/acd", "c/c"})
  void itAsksAgainInAnEpochThatItMayHaveEndedWithoutTheOthers(String members) {
    Dialogue dialogue = new Dialogue("abcd", Cast.configuration(1, "a/abc"));
    dialogue.node('c').chain().forget(() -> {});
    Configuration next = Cast.configuration(2, members);
    dialogue.proposeAsPrimary('a', next);
    dialogue.lose('a', 'b');
    dialogue.settle();
    round(dialogue);
    round(dialogue);
    assertFalse(dialogue.node('c').chain().isRecalling());

    dialogue.node('c').chain().learn(next);
    assertTrue(dialogue.node('c').chain().isRecalling());
  }

  private static Dialogue forgetful(String members) {
    Dialogue dialogue = new Dialogue(members, Cast.configuration(1, "a/" + members));
    dialogue.node('c').chain().forget(() -> {});
    return dialogue;
  }

  private static void round(Dialogue dialogue) {
    dialogue.waitAt('c', PHASE);
    dialogue.settle();
  }

  private static ChainState stateOfC(Dialogue dialogue) {
    return dialogue.node('c').chain().state();
  }
}
