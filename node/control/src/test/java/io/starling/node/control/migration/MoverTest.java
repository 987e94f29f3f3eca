package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Ended;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.MoveProgress.Newcomer;
import io.starling.node.replication.protocol.MoveProgress.Stage;
import io.starling.node.replication.protocol.ReplicaEvent.RampFailed;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A dialogue of node 1, the source, with those to whom it offers segment 5. */
class MoverTest {
  private static final long SECOND = 1_000_000_000;
  private static final int SEGMENT = 5;
  private static final MigrationSettings SETTINGS = MigrationSettings.DEFAULT;

  private final List<String> said = new ArrayList<>();
  private final List<MoveEvent> events = new ArrayList<>();
  private final TreeMap<Integer, TargetConfiguration> aims = new TreeMap<>();
  private final Mover mover = new Mover(id(1), SETTINGS, 100, new FakeClients(), new Told());
  private Predicate<NodeId> stays = node -> true;
  private long now = 1000 * SECOND;

  private static NodeId id(int low) {
    return new NodeId(0, low);
  }

  private static List<NodeId> ids(int... low) {
    return Arrays.stream(low).mapToObj(MoverTest::id).toList();
  }

  private static Placement<NodeId> placement(int primary, int... members) {
    return new Placement<>(id(primary), ids(members));
  }

  private void adopt(long epoch, int primary, int... members) {
    var _ = mover.adopted(new Configuration(SEGMENT, epoch, id(primary), ids(members)), now);
  }

  private void want(int primary, int... members) {
    want(MoveKind.BALANCE, primary, members);
  }

  private void want(MoveKind kind, int primary, int... members) {
    TreeMap<Integer, MigrationRequest> wants = new TreeMap<>();
    wants.put(SEGMENT, new MigrationRequest(placement(primary, members), kind, 10));
    mover.want(wants, stays, stays);
    tick();
  }

  private void tick() {
    mover.tick(new AdmissionState(false, false, 1000, 1000), now);
  }

  private void receive(int from, MigrationMessage message) {
    mover.receive(id(from), message, now);
  }

  private Placement<NodeId> aim() {
    return aims.get(SEGMENT).placement();
  }

  private List<String> taken() {
    List<String> taken = List.copyOf(said);
    said.clear();
    return taken;
  }

  @Test
  void aCopyThatOnlyQueuesAtItsTargetIsNotRefused() {
    adopt(1, 1, 1, 2, 3);
    want(MoveKind.FILL, 1, 1, 2, 4);
    receive(4, new MigrationMessage.Declined(100, DeclineReason.TOO_MANY));
    assertFalse(mover.wantedCopies().getFirst().refused());
    now += 3 * SECOND;
    tick();
    receive(4, new MigrationMessage.Declined(101, DeclineReason.NO_ROOM));
    assertTrue(mover.wantedCopies().getFirst().refused());
    now += 3 * SECOND;
    tick();
    receive(4, new MigrationMessage.Granted(102));
    assertFalse(mover.wantedCopies().getFirst().refused());
  }

  @Test
  void aimsAtAnotherPrimaryAtOnce() {
    adopt(1, 1, 1, 2, 3);
    want(2, 1, 2, 3);
    assertEquals(placement(2, 1, 2, 3), aim());
    assertEquals(List.of(), taken());
  }

  @Test
  void aCopyIsWantedUntilItsTargetIsAMember() {
    adopt(1, 1, 1, 2, 3);
    want(2, 1, 2, 3);
    assertEquals(List.of(), mover.wantedCopies());
    want(1, 1, 2, 4);
    assertEquals(ids(4), mover.wantedCopies().stream().map(WantedCopy::target).toList());
    assertEquals(ids(3), mover.wantedCopies().getFirst().departing());
    adopt(2, 1, 1, 2, 4);
    assertEquals(List.of(), mover.wantedCopies());
  }

  @Test
  void aFinishedMoveStartsTheNextWithoutVisitingOtherSegments() {
    TreeMap<Integer, MigrationRequest> wants = new TreeMap<>();
    for (int segment = 0; segment < 1000; segment++) {
      var _ = mover.adopted(new Configuration(segment, 1, id(1), ids(1, 2, 3)), now);
      wants.put(segment, new MigrationRequest(placement(1, 1, 2, 4), MoveKind.SPREAD, 10));
    }
    mover.want(wants, stays, stays);
    tick();
    aims.clear();

    adopt(2, 1, 1, 2, 4);
    mover.goOn(now);

    assertEquals(List.of(), List.copyOf(aims.keySet()));
    assertEquals("4: offer " + (100 + SETTINGS.fillsOut()), said.getLast());
    assertEquals(SETTINGS.fillsOut(), mover.movesOut());
  }

  @Test
  void movesWhenEveryNewcomerHasRoom() {
    adopt(1, 1, 1);
    want(1, 1, 2, 3);
    assertEquals(List.of("2: offer 100", "3: offer 101"), taken());
    assertEquals(placement(1, 1), aim());
    receive(3, new Granted(101));
    assertEquals(placement(1, 1), aim());
    receive(2, new Granted(100));
    assertEquals(placement(1, 1, 2, 3), aim());
  }

  @Test
  void givesUpAMoveWhoseNewcomerAnswersReadsBadlyAndRestsAWhile() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    taken();
    mover.rampFailed(new RampFailed(SEGMENT, 2, id(4), "it is slow"), now);
    assertEquals(List.of(), taken(), "of another epoch");
    mover.rampFailed(new RampFailed(SEGMENT, 1, id(4), "it is slow"), now);
    assertEquals(List.of("4: ended 100"), taken());
    assertEquals(List.of("4: it is slow"), refusals());
    assertEquals(placement(1, 1, 2, 3), aim());
    tick();
    assertEquals(List.of(), taken());
    now += SETTINGS.declinedPause().toNanos();
    tick();
    assertEquals(List.of("4: offer 101"), taken());
  }

  /** Who is no good for the segment, and why; whoever wanted it there must hear it. */
  private List<String> refusals() {
    return events.stream()
        .filter(MoveEvent.Refused.class::isInstance)
        .map(MoveEvent.Refused.class::cast)
        .map(refused -> refused.by().low() + ": " + refused.why())
        .toList();
  }

  /** Node 5 still keeps the copy that it had before the last move. */
  @Test
  void whoKeepsAFormerCopyMayFallBehindAndEndsNoMove() {
    adopt(1, 1, 1, 2, 5);
    adopt(2, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    mover.lost(SEGMENT, id(5), now);
    tick();
    assertEquals(placement(4, 2, 3, 4), aim());
    mover.lost(SEGMENT, id(4), now);
    tick();
    assertEquals(placement(1, 1, 2, 3), aim());
  }

  @Test
  void aRoleThatWasJustPassedIsNotHandedBack() {
    adopt(1, 2, 1, 2, 3);
    want(2, 1, 2, 3);
    adopt(2, 1, 1, 2, 3);
    tick();
    assertEquals(placement(1, 1, 2, 3), aim());
  }

  @Test
  void whoDeclinesLoadAgainAndAgainHasRefusedIt() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    for (int number = 100; number < 105; number++) {
      assertEquals(List.of(), refusals());
      receive(4, new Declined(number, DeclineReason.BUSY));
      now += SETTINGS.declinedPause().toNanos();
      tick();
    }
    assertEquals(1, refusals().size());
    want(1, 1, 2, 3);
    want(5, 2, 3, 5);
    assertEquals(1, mover.views().getFirst().attempt(), "another one is asked anew");
  }

  @Test
  void renewsWhatItWasGrantedUntilTheEpochEnds() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    taken();
    now += SETTINGS.grantLife().toNanos() / 4;
    tick();
    assertEquals(List.of("4: offer 100"), taken());
    adopt(2, 4, 2, 3, 4);
    assertEquals(List.of("4: ended 100"), taken());
    assertEquals(0, mover.movesOut());
  }

  @Test
  void leavesWhoeverDeclinedAloneForAWhile() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Declined(100, DeclineReason.BUSY));
    assertEquals(List.of("4: offer 100", "4: ended 100"), taken());
    tick();
    assertEquals(List.of(), taken());
    assertEquals(placement(1, 1, 2, 3), aim());
    now += SETTINGS.declinedPause().toNanos();
    tick();
    assertEquals(List.of("4: offer 101"), taken());
  }

  @Test
  void givesUpWhatIsWantedNoMore() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    assertEquals(placement(4, 2, 3, 4), aim());
    want(1, 1, 2, 3);
    assertEquals(placement(1, 1, 2, 3), aim());
    assertEquals(List.of("4: offer 100", "4: ended 100"), taken());
    want(1, 1, 2, 5);
    assertEquals(List.of("5: offer 101"), taken());
    mover.want(new TreeMap<>(), stays, stays);
    tick();
    assertEquals(List.of("5: ended 101"), taken());
  }

  @Test
  void givesUpANewcomerThatIsGone() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    taken();
    stays = node -> !node.equals(id(4));
    want(4, 2, 3, 4);
    assertEquals(List.of("4: ended 100"), taken());
    assertEquals(placement(1, 1, 2, 3), aim());
  }

  @Test
  void keepsFormerMembersOnProbation() {
    adopt(1, 2, 2, 3, 4);
    adopt(2, 1, 1, 3, 4);
    tick();
    assertEquals(new TargetConfiguration(2, placement(1, 1, 3, 4), ids(2)), aims.get(SEGMENT));
    now += SETTINGS.probation().toNanos();
    tick();
    assertEquals(List.of(), aims.get(SEGMENT).learners());
  }

  @Test
  void asksNobodyToStayWhoIsLeaving() {
    adopt(1, 2, 2, 3, 4);
    adopt(2, 1, 1, 3, 4);
    stays = node -> !node.equals(id(2));
    want(1, 1, 3, 4);
    assertEquals(List.of(), aims.get(SEGMENT).learners());
  }

  @Test
  void tellsHowAMoveGoesOn() {
    adopt(1, 1, 1, 2, 3);
    want(1, 1, 2, 4);
    receive(4, new Declined(100, DeclineReason.NO_ROOM));
    now += SETTINGS.declinedPause().toNanos();
    tick();
    MoveView second = mover.views().get(0);
    assertEquals(2, second.attempt());
    assertEquals(
        "00000000 declined: target has insufficient disk space or memory", second.lastError());
    receive(4, new Granted(101));
    now += SECOND;
    adopt(2, 1, 1, 2, 4);
    assertEquals(
        List.of("TurnedAway", "Begun", "Arrived"),
        events.stream().map(event -> event.getClass().getSimpleName()).toList());
    assertEquals(SECOND, ((MoveEvent.Arrived) events.get(2)).tookNanos());
    assertEquals(List.of(), mover.views());
    assertEquals(MoveKind.BALANCE, mover.probations().getFirst().kind());
  }

  @Test
  void aNodeThatNeverHasRoomCountsAsOneThatRefuses() {
    adopt(1, 1, 1, 2, 3);
    want(1, 1, 2, 4);
    for (int attempt = 0; attempt < 5; attempt++) {
      assertEquals(List.of(), refusals());
      receive(4, new Declined(100 + attempt, DeclineReason.NO_ROOM));
      now += SETTINGS.declinedPause().toNanos();
      tick();
    }
    assertEquals(1, refusals().size());
  }

  @Test
  void aTargetThatDoesNotAnswerKeepsOthersWaitingOnlyForAMoment() {
    adopt(1, 1, 1, 2, 3);
    want(1, 1, 2, 4);
    now += SETTINGS.grantLife().toNanos() + 1;
    tick();
    MoveEvent last = events.get(events.size() - 1);
    assertEquals("target did not respond", ((MoveEvent.TurnedAway) last).why());
    assertEquals(List.of(), mover.views());
  }

  @Test
  void tellsOfAMoveThatCameToNothing() {
    adopt(1, 1, 1, 2, 3);
    want(1, 1, 2, 4);
    receive(4, new Granted(100));
    stays = node -> !node.equals(id(4));
    want(1, 1, 2, 4);
    String why = "target is down or leaving";
    assertEquals(why, ((MoveEvent.Undone) events.get(events.size() - 2)).why());
    assertEquals(id(4), ((MoveEvent.Refused) events.getLast()).by());
  }

  private void reached(double part) {
    Newcomer newcomer = new Newcomer(id(4), false, false, part, 0, 1, "");
    TreeMap<Integer, MoveProgress> progress = new TreeMap<>();
    progress.put(
        SEGMENT, new MoveProgress(placement(4, 2, 3, 4), Stage.FILLING, List.of(newcomer)));
    mover.observe(progress, now);
    tick();
  }

  /** At two megabytes a second a copy of 20 GB takes three hours. */
  @Test
  void givesUpAMoveThatStandsStillAndNoneThatIsSlow() {
    adopt(1, 1, 1, 2, 3);
    want(4, 2, 3, 4);
    receive(4, new Granted(100));
    long standstill = SETTINGS.standstillMax().toNanos();
    for (int part = 1; part < 20; part++) {
      now += standstill - SECOND;
      reached(part / 20.0);
      assertEquals(placement(4, 2, 3, 4), aim(), "after part " + part);
    }
    now += standstill;
    reached(0.95);
    assertEquals(placement(4, 2, 3, 4), aim());
    now += SECOND;
    reached(0.1);
    assertEquals(placement(1, 1, 2, 3), aim(), "a stream that begins anew is no progress");
  }

  /** Few copies stream at a time, and many are granted. */
  @Test
  void aMoveThatHasNotBegunWaitsForAnotherToTheSameNode() {
    adopt(1, 1, 1, 2, 3);
    int other = SEGMENT + 1;
    var _ = mover.adopted(new Configuration(other, 1, id(1), ids(1, 2, 3)), now);
    TreeMap<Integer, MigrationRequest> wants = new TreeMap<>();
    wants.put(SEGMENT, new MigrationRequest(placement(4, 2, 3, 4), MoveKind.FILL, 10));
    wants.put(other, new MigrationRequest(placement(4, 2, 3, 4), MoveKind.FILL, 10));
    mover.want(wants, stays, stays);
    tick();
    receive(4, new Granted(100));
    receive(4, new Granted(101));
    long standstill = SETTINGS.standstillMax().toNanos();
    now += standstill;
    reached(0.5);
    now += standstill;
    tick();
    assertEquals(2, mover.movesOut());
    assertEquals(List.of(id(4)), List.copyOf(mover.arriving()));
    now += SECOND;
    reached(0.5);
    assertEquals(List.of(), List.copyOf(mover.arriving()));
    assertEquals(placement(1, 1, 2, 3), aims.get(other).placement());
  }

  @Test
  void aMoveKeepsItsFirstCopyWhileItsSecondTargetIsBusyWithAnother() {
    adopt(1, 1, 1, 2, 3);
    int other = SEGMENT + 1;
    var _ = mover.adopted(new Configuration(other, 1, id(1), ids(1, 2, 3)), now);
    TreeMap<Integer, MigrationRequest> wants = new TreeMap<>();
    wants.put(SEGMENT, new MigrationRequest(placement(4, 2, 3, 4), MoveKind.FILL, 10));
    wants.put(other, new MigrationRequest(placement(1, 1, 4, 5), MoveKind.FILL, 10));
    mover.want(wants, stays, stays);
    tick();
    receive(4, new Granted(100));
    receive(4, new Granted(101));
    receive(5, new Granted(102));
    List<Newcomer> filled = List.of(new Newcomer(id(5), true, false, 1, 0, 1, ""));
    mover.observe(
        new TreeMap<>(
            Map.of(other, new MoveProgress(placement(1, 1, 4, 5), Stage.FILLING, filled))),
        now);
    for (int part = 1; part < 3; part++) {
      now += SETTINGS.standstillMax().toNanos();
      reached(part / 10.0);
    }
    assertEquals(placement(1, 1, 4, 5), aims.get(other).placement());
  }

  @Test
  void aimsAtNothingForSegmentsOfOthers() {
    adopt(1, 2, 1, 2, 3);
    want(1, 1, 2, 4);
    assertEquals(null, aims.get(SEGMENT));
    assertEquals(List.of(), taken());
  }

  private final class Told implements Mover.Output {
    @Override
    public void send(NodeId to, MigrationMessage message) {
      said.add(
          to.low()
              + ": "
              + switch (message) {
                case Offer offer -> "offer " + offer.number();
                case Ended ended -> "ended " + ended.number();
                default -> message.toString();
              });
    }

    @Override
    public void aim(SortedMap<Integer, TargetConfiguration> all) {
      aims.putAll(all);
    }

    @Override
    public void admit(SortedSet<Integer> segments) {}

    @Override
    public void moved(Moved news) {}

    @Override
    public void takeBack(TakeBack back) {}

    @Override
    public void shedWanted(NodeId from, ShedWanted wish) {}

    @Override
    public void happened(MoveEvent event) {
      events.add(event);
    }
  }
}
