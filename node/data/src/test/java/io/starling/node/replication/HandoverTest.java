package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.AgreementMessage.Accept;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.SyncPermits;
import io.starling.node.routing.Levels;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How an open primary brings about another primary, or other members. */
class HandoverTest {
  private static final long SEAL_MILLIS = ReplicaSettings.DEFAULT.sealMax().toMillis();

  private final Ensemble ensemble = new Ensemble("abcd", "a/abc", TestGroup.oneSyncAtATime());

  HandoverTest() {
    ensemble.awaitServing('a');
  }

  private static Placement<NodeId> placement(char primary, String members) {
    return new Placement<>(Ensemble.id(primary), Ensemble.members(members));
  }

  private void aim(char primary, String members) {
    ensemble.aim('a', placement(primary, members), List.of());
  }

  @Test
  void handsTheRoleToABackupAndLosesNothing() {
    ensemble.submit('a', "SET k v");
    aim('b', "abc");
    ensemble.awaitServing('b');
    assertEquals("v", ensemble.submit('b', "GET k").toString());
    assertEquals("not served: NOT_PRIMARY", ensemble.submit('a', "GET k").toString());
  }

  /** Who says that it is there is called again when the seal has come. */
  private void holdAllButPresence(String link) {
    ensemble.hold(
        link, message -> !(message instanceof PresenceWanted || message instanceof PresenceReply));
  }

  /** Holds the answers to every call but the first one, and perhaps what tells of writes. */
  private void answerOnce(String link, boolean acknowledges) {
    List<Long> calls = new ArrayList<>();
    ensemble.hold(
        link,
        message -> {
          if (message instanceof PresenceReply told) {
            calls.add(told.number());
            return told.number() != calls.getFirst();
          }
          return !acknowledges && message instanceof Appended;
        });
  }

  @Test
  void whoHasJustSaidThatItHoldsItsCopyIsNotCalledAgain() {
    answerOnce("b>a", true);
    answerOnce("d>a", true);
    aim('a', "abd");
    ensemble.pass(SEAL_MILLIS);
    assertTrue(ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
  }

  @Test
  void butIsIfItTakesAWhileUntilEverythingHasArrived() {
    answerOnce("b>a", false);
    ensemble.submit('a', "SET k v");
    aim('a', "abd");
    ensemble.passUntil(() -> !ensemble.replica('a').isServing());
    ensemble.hold("b>a", PresenceReply.class::isInstance);
    ensemble.pass(SEAL_MILLIS / 2);
    List<NodeId> members = ensemble.replica('a').configuration().members();
    assertEquals(Ensemble.members("abc"), members, "b may have lost everything since");
    ensemble.release("b>a");
    assertTrue(ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
  }

  @Test
  void sealsNothingWhileThoseConcernedAnswerLate() {
    ensemble.hold("b>a", PresenceReply.class::isInstance);
    aim('b', "abc");
    for (int i = 0; i < 100; i++) {
      ensemble.pass(20);
      assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    }
    ensemble.release("b>a");
    ensemble.pass(200);
    assertTrue(ensemble.replica('b').isServing());
  }

  @Test
  void aSegmentInUseIsNotSealedWhileSyncsAreBrieflySlow() {
    ensemble.submit('a', "SET k v");
    ensemble.actor('a').diskBrieflySlow = true;
    aim('b', "abc");
    for (int i = 0; i < 200; i++) {
      ensemble.pass(20);
      assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    }
    ensemble.actor('a').diskBrieflySlow = false;
    ensemble.pass(100);
    assertTrue(ensemble.replica('b').isServing());
  }

  @Test
  void anUnusedSegmentDoesNotWaitForTheDisk() {
    ensemble.pass(10_000);
    ensemble.actor('a').diskBrieflySlow = true;
    aim('b', "abc");
    ensemble.pass(100);
    assertTrue(ensemble.replica('b').isServing());
  }

  @Test
  void sealsInTheEndThoughTheyAlwaysAnswerLate() {
    ensemble.hold("b>a", PresenceReply.class::isInstance);
    aim('b', "abc");
    ensemble.pass(5 * ensemble.settings().lease().length().toMillis());
    assertTrue(ensemble.replica('a').isServing());
    ensemble.pass(100);
    assertTrue(ensemble.replica('b').isServing());
  }

  @Test
  void keepsServingWhileANewMemberIsTooSlowToGrantLeases() {
    ensemble.hold("d>a", PresenceReply.class::isInstance);
    aim('a', "abd");
    for (int i = 0; i < 100; i++) {
      ensemble.pass(100);
      assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    }

    ensemble.release("d>a");
    ensemble.pass(SEAL_MILLIS);
    assertTrue(ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
  }

  @Test
  void sealsNothingWhileWritesTakeLongerThanASealMay() {
    ensemble.hold("b>a", Appended.class::isInstance);
    ensemble.submit('a', "SET k v");
    ensemble.pass(SEAL_MILLIS);
    aim('b', "abc");
    for (int i = 0; i < 10; i++) {
      ensemble.pass(20);
      assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    }
    ensemble.release("b>a");
    ensemble.awaitServing('b');
  }

  /** Hands the role to b, and lets go of all disks when the next epoch is accepted, not decided. */
  private void handOverWithoutDisks() {
    ensemble.submit('a', "SET k v");
    holdAllButPresence("b>a");
    holdAllButPresence("c>a");
    aim('b', "abc");
    ensemble.passUntil(() -> ensemble.replica('b').isWedged() && ensemble.replica('c').isWedged());
    for (char name : new char[] {'a', 'b', 'c'}) {
      ensemble.actor(name).holdDisk();
    }
    ensemble.release("b>a");
    ensemble.release("c>a");
    ensemble.passUntil(() -> ensemble.replica('b').isServing());
  }

  @Test
  void theSuccessorServesWithoutWaitingForADiskAgain() {
    handOverWithoutDisks();
    assertEquals("v", ensemble.submit('b', "GET k").toString());
    assertEquals("OK", ensemble.submit('b', "SET k w").toString());
  }

  @Test
  void aWriteThatNeedsAllMembersWaitsUntilTheyAreEqualToTheSuccessor() {
    handOverWithoutDisks();
    Levels all = new Levels(Levels.WriteLevel.ALL, Levels.ReadLevel.PRIMARY);
    assertEquals("not served: OPENING", ensemble.submit('b', "SET k w", all).toString());
    for (char name : new char[] {'a', 'b', 'c'}) {
      ensemble.actor(name).releaseDisk();
    }
    ensemble.awaitServing('b');
    assertEquals("OK", ensemble.submit('b', "SET k w", all).toString());
  }

  @Test
  void aSuccessorThatRestartsDoesNotServeItsEpochAgain() {
    handOverWithoutDisks();
    long epoch = ensemble.replica('b').configuration().epoch();
    ensemble.actor('b').restart();
    for (char name : new char[] {'a', 'b', 'c'}) {
      ensemble.actor(name).releaseDisk();
    }
    assertEquals(epoch - 1, ensemble.replica('b').configuration().epoch());
    ensemble.passUntil(
        () -> "abc".chars().anyMatch(name -> ensemble.replica((char) name).isServing()));
    assertTrue(ensemble.replica('b').configuration().epoch() > epoch);
  }

  /** What it held when it proposed the epoch may have been lost since. */
  @Test
  void aPrimaryThatForgotThatItStayedOneGathersFirst() {
    ensemble.submit('a', "SET k v");
    ensemble.actor('a').holdDisk();
    aim('a', "abd");
    ensemble.passUntil(() -> ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
    long epoch = ensemble.replica('a').configuration().epoch();
    ensemble.actor('a').restart();
    ensemble.actor('a').releaseDisk();
    assertEquals(epoch - 1, ensemble.replica('a').configuration().epoch());
    for (String link : List.of("b>a", "d>a")) {
      ensemble.hold(link, CopySummary.class::isInstance);
    }
    ensemble.hold("a>b", Sync.class::isInstance);
    ensemble.hold("a>d", Sync.class::isInstance);
    ensemble.passUntil(() -> ensemble.replica('a').configuration().epoch() >= epoch);
    ensemble.pass(100);
    assertTrue(ensemble.replica('a').isPrimary());
    assertEquals(List.of(), ensemble.onTheWay("a>b", Sync.class), "it makes nobody equal to it");
    assertEquals(List.of(), ensemble.onTheWay("a>d", Sync.class), "it makes nobody equal to it");
  }

  @Test
  void aSuccessorWhoseCopyIsSuspectGathersFirst() {
    ensemble.submit('a', "SET k v");
    holdAllButPresence("b>a");
    holdAllButPresence("c>a");
    aim('b', "abc");
    ensemble.passUntil(() -> ensemble.replica('b').isWedged() && ensemble.replica('c').isWedged());
    ensemble.replica('b').state().record().markSuspect(() -> {});
    ensemble.cutOff('c');
    ensemble.release("b>a");
    ensemble.pass(100);
    assertFalse(ensemble.replica('b').isOpen(), "only a is beyond suspicion");
  }

  @Test
  void theSuccessorAsksForItsLeasesAtOnce() {
    TestGroup group = new TestGroup(3, 1);
    TestNode former = group.awaitPrimary(0);
    TestNode next = group.nodes.stream().filter(node -> node != former).findFirst().orElseThrow();
    Configuration known = former.replica(0).configuration();
    TargetConfiguration aim =
        TargetConfiguration.at(known.epoch(), new Placement<>(next.id, known.members()));
    former.shard.setTargets(new TreeMap<>(Map.of(0, aim)), group.now());
    group.await("the decision", () -> next.replica(0).isPrimary());
    assertTrue(next.replica(0).isServing(), "it waits for a tick");
  }

  /** Lets the next members be accepted, and then a hear of it; nobody lends anything after that. */
  private static void decideWithoutNewLeases(Ensemble group, String members) {
    for (String link : List.of("b>a", "c>a")) {
      group.hold(link, Accept.class::isInstance);
    }
    group.aim('a', placement('a', members), List.of());
    group.passUntil(() -> group.replica('b').isWedged() && group.replica('c').isWedged());
    group.release("b>a");
    assertEquals(Ensemble.members(members), group.replica('a').configuration().members());
  }

  @Test
  void aPrimaryThatStaysServesOnUnderTheLeasesThatItHas() {
    ensemble.submit('a', "SET k v");
    decideWithoutNewLeases(ensemble, "abd");
    assertEquals("v", ensemble.submit('a', "GET k").toString());
  }

  @Test
  void andThoseWhoLentThemKeepTheirWordInTheNewEpoch() {
    decideWithoutNewLeases(ensemble, "abd");
    Configuration now = ensemble.replica('a').configuration();
    ensemble
        .replica('d')
        .state()
        .chain()
        .propose(now.withPrimary(Ensemble.id('d')), ensemble.now().monotonicNanos());
    ensemble.settle();
    assertEquals(now, ensemble.replica('d').configuration(), "somebody has helped it");
    assertTrue(ensemble.replica('d').isWedged(), "it has promised to itself");
    assertFalse(ensemble.replica('b').isWedged(), "it has lent the segment");
  }

  @Test
  void theLeasesOfThoseWhoLeaveCountForNothing() {
    Ensemble five = new Ensemble("abcde", "a/abc");
    five.awaitServing('a');
    decideWithoutNewLeases(five, "ade");
    assertEquals("not served: NO_LEASE", five.submit('a', "GET k").toString());
    five.pass(10);
    assertTrue(five.replica('a').isServing());
  }

  @Test
  void doesNothingIfItIsThere() {
    long epoch = ensemble.replica('a').configuration().epoch();
    aim('a', "abc");
    ensemble.pass(500);
    assertEquals(epoch, ensemble.replica('a').configuration().epoch());
    assertTrue(ensemble.replica('a').isServing());
  }

  @Test
  void refusesWhileItIsSealedAndGoesOnWhenItDidNotDrain() {
    holdAllButPresence("b>a");
    holdAllButPresence("c>a");
    RecordedReplies pending = ensemble.submit('a', "SET k v");
    aim('b', "abc");
    ensemble.pass(20);
    assertEquals("not served: CHANGING", ensemble.submit('a', "SET k w").toString());
    assertEquals("not served: CHANGING", ensemble.submit('a', "GET k").toString());
    ensemble.pass(SEAL_MILLIS);
    ensemble.release("b>a");
    ensemble.release("c>a");
    assertEquals("OK", pending.toString());
    assertEquals("OK", ensemble.submit('a', "SET k w").toString());
  }

  @Test
  void neverServesItsEpochAgainOnceItHasProposed() {
    aim('b', "abc");
    holdAllButPresence("a>b");
    holdAllButPresence("a>c");
    ensemble.pass(50);
    assertTrue(ensemble.replica('a').isWedged());
    ensemble.cutOff('b');
    ensemble.cutOff('c');
    ensemble.pass(10 * SEAL_MILLIS);
    assertEquals("not served: CHANGING", ensemble.submit('a', "SET k v").toString());
  }

  @Test
  void waitsForABackupThatIsNotThere() {
    ensemble.cutOff('b');
    ensemble.pass(3_000);
    aim('b', "abc");
    ensemble.pass(1_000);
    assertTrue(ensemble.replica('a').isServing());
    assertEquals("OK", ensemble.submit('a', "SET k v").toString());
  }

  @Test
  void replacesAMemberByALearnerThatHasEverything() {
    ensemble.submit('a', "SET k v");
    assertNull(ensemble.replica('d').copy());
    aim('a', "abd");
    ensemble.passUntil(() -> ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
    ensemble.awaitServing('a');
    assertEquals("v", ensemble.valueAt('d', "k"));
    ensemble.passUntil(() -> ensemble.replica('c').copy() == null);
  }

  @Test
  void replacesOneOfTwoDeadMembersIfThereIsNobodyForTheOther() {
    Ensemble six = new Ensemble("abcdef", "a/abcde");
    six.awaitServing('a');
    six.submit('a', "SET k v");
    six.cutOff('d');
    six.cutOff('e');
    six.pass(2_000);
    six.aim('a', placement('a', "abcfe"), List.of());
    six.passUntil(() -> six.replica('a').configuration().hasMember(Ensemble.id('f')));
    assertEquals("v", six.valueAt('f', "k"));
    six.passUntil(() -> six.replica('a').isServing());
    six.submit('a', "SET k w");
    six.cutOff('b');
    six.pass(2_000);
    assertEquals("OK", six.submit('a', "SET k x").toString(), "three of five are there");
  }

  @Test
  void aLearnersAcknowledgementNeverCounts() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    ensemble.hold("d>a");
    aim('a', "abd");
    RecordedReplies told = ensemble.submit('a', "SET k v");
    long epoch = ensemble.replica('a').configuration().epoch();
    ensemble.forge('d', 'a', new Appended(Ensemble.SEGMENT, epoch, 1, true));
    assertEquals("", told.toString());
    ensemble.forge('b', 'a', new Appended(Ensemble.SEGMENT, epoch, 1, true));
    assertEquals("OK", told.toString());
  }

  @Test
  void growsFromOneToThree() {
    Ensemble alone = new Ensemble("abc", "a/a");
    alone.passUntil(() -> alone.replica('a').isServing());
    alone.submit('a', "SET k v");
    alone.aim('a', placement('b', "abc"), List.of());
    alone.awaitServing('b');
    assertEquals(3, alone.replica('b').configuration().members().size());
    assertEquals("v", alone.submit('b', "GET k").toString());
    assertNotNull(alone.replica('c').copy());
  }

  @Test
  void passesOverWhatWasMeantForAnEarlierEpoch() {
    long epoch = ensemble.replica('a').configuration().epoch();
    aim('a', "abd");
    ensemble.passUntil(() -> ensemble.replica('a').configuration().epoch() > epoch);
    ensemble.awaitServing('a');
    ensemble.replica('a').setTarget(TargetConfiguration.at(epoch, placement('b', "b")));
    ensemble.pass(500);
    assertEquals(epoch + 1, ensemble.replica('a').configuration().epoch());
  }

  @Test
  void leavesASegmentToNobodyWhoHasJustGone() {
    ensemble.cutOff('b');
    ensemble.aim('a', placement('b', "b"), List.of());
    ensemble.pass(100);
    assertTrue(ensemble.replica('c').configuration().hasMember(Ensemble.id('c')));
    ensemble.mend();
    ensemble.passUntil(() -> !ensemble.replica('c').configuration().hasMember(Ensemble.id('c')));
  }

  @Test
  void takesALearnerHoweverOftenOneHasComeAndGone() {
    ensemble.cutOff('d');
    for (int times = 0; times < Long.SIZE; times++) {
      aim('a', "abd");
      aim('a', "abc");
    }
    ensemble.mend();
    ensemble.passUntil(() -> {
      aim('a', "abd");
      return ensemble.replica('a').configuration().hasMember(Ensemble.id('d'));
    });
  }

  @Test
  void endsTheSynchronisationOfALearnerThatIsWantedNoMore() {
    ensemble.actor('a').hear(Ensemble.id('d'));
    ensemble.hold("d>a");
    aim('a', "abd");
    long epoch = ensemble.replica('a').configuration().epoch();
    ensemble.forge('d', 'a', new CopySummary(Ensemble.SEGMENT, epoch, 0, false, Version.ZERO, 0));
    ensemble.pass(50);
    assertFalse(permits('a').tryAcquire(Ensemble.id('d')), "a synchronisation is under way");
    aim('a', "abc");
    assertTrue(permits('a').beginRound(), "the test itself was refused");
    assertTrue(permits('a').tryAcquire(Ensemble.id('d')));
  }

  private SyncPermits permits(char name) {
    return ensemble.actor(name).context().permits();
  }

  @Test
  void forgetsALearnerThatIsWantedNoMore() {
    ensemble.cutOff('d');
    aim('a', "abd");
    ensemble.pass(100);
    assertFalse(ensemble.replica('a').isFullyInSync());
    aim('a', "abc");
    ensemble.pass(100);
    assertTrue(ensemble.replica('a').isFullyInSync());
  }
}
