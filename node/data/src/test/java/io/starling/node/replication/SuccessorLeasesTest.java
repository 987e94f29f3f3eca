package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.AgreementMessage.Accept;
import io.starling.gossip.agreement.AgreementMessage.Prepare;
import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.Ballot;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leases that an heir gets while the members vote. Leases go round at ticks only. */
class SuccessorLeasesTest {
  private final Ensemble ensemble = new Ensemble("abcde", "a/abc");
  private final long epoch;

  SuccessorLeasesTest() {
    ensemble.awaitServing('a');
    ensemble.submit('a', "SET k v");
    epoch = ensemble.replica('a').configuration().epoch();
  }

  private void putToTheVote(char successor, String members) {
    ensemble.hold("b>a", Accept.class::isInstance);
    ensemble.hold("c>a", Accept.class::isInstance);
    ensemble.aim(
        'a', new Placement<>(Ensemble.id(successor), Ensemble.members(members)), List.of());
    ensemble.passUntil(() -> ensemble.replica('b').isWedged());
  }

  private void decide() {
    ensemble.release("b>a");
    ensemble.release("c>a");
  }

  @Test
  void aNewcomerServesAsSoonAsItHearsOfTheDecision() {
    putToTheVote('d', "bcd");
    assertEquals("not served: NOT_PRIMARY", ensemble.submit('d', "GET k").toString());
    decide();
    assertEquals("v", ensemble.submit('d', "GET k").toString());
    assertEquals("OK", ensemble.submit('d', "SET k w").toString());
  }

  @Test
  void soDoesABackup() {
    putToTheVote('b', "abc");
    decide();
    assertEquals("OK", ensemble.submit('b', "SET k w").toString());
  }

  @Test
  void notOneThatHasNotHeardOfTheVote() {
    ensemble.hold("a>d", Propose.class::isInstance);
    putToTheVote('d', "bcd");
    decide();
    assertEquals("not served: NO_LEASE", ensemble.submit('d', "GET k").toString());
    ensemble.awaitServing('d');
  }

  @Test
  void norOneWhoseLeasesHaveRunOutMeanwhile() {
    putToTheVote('d', "bcd");
    ensemble.stall(ensemble.settings().lease().length().toMillis());
    decide();
    assertEquals("not served: NO_LEASE", ensemble.submit('d', "GET k").toString());
  }

  @Test
  void whoHasVotedLendsToTheHeirAndToNobodyElse() {
    assertFalse(ensemble.replica('b').grantLease(Ensemble.id('d'), epoch, false));
    putToTheVote('d', "bcd");
    assertTrue(ensemble.replica('b').grantLease(Ensemble.id('d'), epoch, false));
    for (char other : "ace".toCharArray()) {
      assertFalse(
          ensemble.replica('b').grantLease(Ensemble.id(other), epoch, false), "to " + other);
    }
  }

  @Test
  void whoLendsToTheHeirIsBoundFromThenOnThoughThePrimarysLeaseHasEnded() {
    putToTheVote('d', "bcd");
    ensemble.stall(2 * ensemble.settings().lease().length().toMillis());
    ensemble.actor('b').step();
    assertTrue(ensemble.replica('b').grantLease(Ensemble.id('d'), epoch, false));
    Configuration decided = Ensemble.configuration(epoch + 1, "d/bcd");
    ensemble.replica('b').state().chain().learn(decided);
    Prepare rival = new Prepare(decided, new Ballot(1, Ensemble.id('c')));
    ensemble
        .replica('b')
        .state()
        .chain()
        .receive(Ensemble.id('c'), rival, ensemble.now().monotonicNanos());
    assertFalse(ensemble.replica('b').isWedged());
  }

  @Test
  void anAnswerCountsThoughTheDecisionOvertakesIt() {
    ensemble.hold("a>d", Propose.class::isInstance);
    putToTheVote('d', "bcd");
    decide();
    long until = ensemble.now().monotonicNanos() + ensemble.settings().lease().trustedNanos();
    ensemble.replica('d').leaseGrantedBy(Ensemble.id('b'), epoch - 1, until);
    assertFalse(ensemble.replica('d').isServing(), "of an epoch before that");
    ensemble.replica('d').leaseGrantedBy(Ensemble.id('b'), epoch, until);
    assertTrue(ensemble.replica('d').isServing());
  }

  @Test
  void anHeirKeepsNobodyFromFinishingTheVoteOfAPrimaryThatHasDied() {
    putToTheVote('d', "bcd");
    ensemble.cutOff('a');
    ensemble.awaitServing('d');
    assertEquals("v", ensemble.submit('d', "GET k").toString());
  }

  @Test
  void membersAreMadeEqualAfterThoseWhoWaitedWereServed() {
    putToTheVote('d', "bcd");
    ensemble.hold("d>b", Sync.class::isInstance);
    decide();
    assertEquals(List.of(), ensemble.onTheWay("d>b", Sync.class));
    ensemble.pass(30);
    assertEquals(1, ensemble.onTheWay("d>b", Sync.class).size());
  }
}
