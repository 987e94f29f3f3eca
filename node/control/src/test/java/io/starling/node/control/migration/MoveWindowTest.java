package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.protocol.TargetConfiguration.Haste;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 leads 200 segments on nodes 1, 2 and 3, and moves the copies of node 3 to node 4. */
class MoveWindowTest {
  private static final long MILLI = 1_000_000;
  private static final int SEGMENTS = 200;
  private static final long BYTES = 750_000;

  private final FakeClients clients = new FakeClients();
  private final List<Offer> offers = new ArrayList<>();
  private final TreeMap<Integer, Offer> open = new TreeMap<>();
  private final TreeMap<Integer, TargetConfiguration> aims = new TreeMap<>();
  private final TreeMap<Integer, MigrationRequest> wants = new TreeMap<>();
  private final Mover mover = new Mover(id(1), MigrationSettings.DEFAULT, 1, clients, new Told());
  private boolean leaving;
  private long now = -5_000 * MILLI;

  MoveWindowTest() {
    clients.present = true;
    for (int segment = 0; segment < SEGMENTS; segment++) {
      var _ = mover.adopted(new Configuration(segment, 1, id(1), ids(1, 2, 3)), now);
      want(segment, MoveKind.SPREAD, BYTES);
    }
  }

  private static NodeId id(int low) {
    return new NodeId(0, low);
  }

  private static List<NodeId> ids(int... low) {
    return Arrays.stream(low).mapToObj(MoveWindowTest::id).toList();
  }

  private void want(int segment, MoveKind kind, long bytes) {
    wants.put(segment, new MigrationRequest(new Placement<>(id(1), ids(1, 2, 4)), kind, bytes));
  }

  /** Rounds of 250 ms, in which every offer is granted. */
  private void run(int millis, boolean movesEnd) {
    for (int passed = 0; passed < millis; passed += 250) {
      now += 250 * MILLI;
      if (movesEnd) {
        List.copyOf(open.keySet()).forEach(this::finish);
      }
      mover.want(wants, node -> true, node -> true);
      mover.tick(new AdmissionState(leaving, false, 1000, 1000), now);
      List.copyOf(open.values())
          .forEach(offer -> mover.receive(id(4), new Granted(offer.number()), now));
    }
  }

  private void finish(int segment) {
    open.remove(segment);
    Placement<NodeId> to = wants.remove(segment).placement();
    var _ = mover.adopted(new Configuration(segment, 2, to.primary(), to.members()), now);
  }

  /** Runs for some seconds, and returns the number of the second of each start. */
  private List<Integer> secondsOfStarts(int seconds) {
    List<Integer> starts = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      int before = offers.size();
      run(1_000, true);
      starts.addAll(Collections.nCopies(offers.size() - before, second));
    }
    return starts;
  }

  private List<Integer> started() {
    return offers.stream().map(Offer::segment).toList();
  }

  @Test
  void withoutClientsEverythingStartsUpToTheLimit() {
    clients.present = false;
    clients.waitingAt.add(id(1));
    run(250, false);
    assertEquals(MigrationSettings.DEFAULT.fillsOut(), offers.size());
  }

  @Test
  void oneMoveStartsAndTheWindowDoublesWithEachSecondInWhichNobodyWaits() {
    run(1_000, false);
    assertEquals(1, offers.size());
    run(1_000, false);
    assertEquals(2, offers.size());
    run(2_000, false);
    assertEquals(8, offers.size());
    assertFalse(mover.isYielding());
  }

  @Test
  void theNextMoveStartsAsSoonAsOneEnds() {
    run(250, false);
    finish(0);
    mover.goOn(now);
    assertEquals(List.of(0, 1), started());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aQueueThatNeverEndsAtAnyMemberHalvesThePauseDownToASecond(int node) {
    clients.waitingAt.add(id(node));
    assertEquals(List.of(0, 8, 12, 14, 15, 16, 17, 18, 19), secondsOfStarts(20));
    assertTrue(mover.isYielding());
    run(SEGMENTS * 1_000, true);
    assertEquals(SEGMENTS, offers.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFillStaysSlowWhileItsBusyTargetHasAQueueAndStillEnds(boolean onlyRoles) {
    if (onlyRoles) {
      Placement<NodeId> passed = new Placement<>(id(2), ids(1, 2, 3));
      wants.replaceAll((_, _) -> new MigrationRequest(passed, MoveKind.SPREAD, BYTES));
    }
    clients.waitingAt.addAll(ids(1, onlyRoles ? 2 : 4));
    clients.busy.addAll(clients.waitingAt);
    List<Integer> ends = new ArrayList<>();
    for (int second = 0; !wants.isEmpty() && second < 5 * SEGMENTS; second++) {
      run(1_000, false);
      for (int segment : List.copyOf(wants.keySet())) {
        if (aims.get(segment).placement().equals(wants.get(segment).placement())) {
          finish(segment);
          ends.add(second);
        }
      }
    }
    assertEquals(List.of(0, 8, 12, 16, 20), ends.subList(0, 5));
    assertEquals(SEGMENTS, ends.size());
  }

  @Test
  void aFillSpeedsUpIfTheClientsOfAnIdleTargetWaitForOverloadedPrimaries() {
    clients.waitingAt.addAll(ids(1, 2, 3, 4));
    clients.busy.addAll(ids(1, 2, 3));
    assertEquals(List.of(0, 8, 12, 14, 15, 16), secondsOfStarts(17));
  }

  @Test
  void aDrainSpeedsUpEvenIfItsTargetHasAQueue() {
    clients.waitingAt.add(id(4));
    clients.busy.add(id(4));
    wants.replaceAll((_, old) -> new MigrationRequest(old.placement(), MoveKind.DRAIN, BYTES));
    assertEquals(List.of(0, 8, 12, 14, 15, 16), secondsOfStarts(17));
  }

  @Test
  void aMoveThatCausesAQueueIsFollowedByTheNextOnlyWhenThatHasEnded() {
    for (int move = 1; move <= 10; move++) {
      clients.waitingAt.clear();
      run(250, true);
      assertEquals(move, offers.size());
      clients.waitingAt.add(id(1));
      run(7_500, true);
      assertEquals(move, offers.size());
    }
  }

  @Test
  void shortQueuesAtOneNodeAfterTheOtherAllowAMoveInEverySecond() {
    clients.busy.addAll(ids(1, 2, 3, 4));
    for (int round = 0; round < 80; round++) {
      clients.waitingAt.addAll(ids(1, 2, 3, 4));
      clients.waitingAt.removeAll(round % 2 == 0 ? ids(1, 2) : ids(3, 4));
      run(250, true);
    }
    assertEquals(20, offers.size());
  }

  @Test
  void aBreakInTheQueueCountsOnlyAfterTheMoveHasEnded() {
    clients.busy.add(id(1));
    run(2_000, false);
    clients.waitingAt.add(id(1));
    run(5_000, true);
    assertEquals(1, offers.size());
  }

  @Test
  void thePauseGrowsAgainWithEachMoveThatMeetsNoQueue() {
    clients.waitingAt.add(id(1));
    run(20_000, true);
    clients.waitingAt.clear();
    run(500, true);
    clients.waitingAt.add(id(1));
    assertEquals(List.of(3, 5, 6), secondsOfStarts(7));
  }

  @Test
  void aRepairWaitsOnlyASecondForAQueue() {
    clients.waitingAt.add(id(1));
    wants.replaceAll((_, old) -> new MigrationRequest(old.placement(), MoveKind.FILL, BYTES));
    assertEquals(List.of(0, 1, 2, 3), secondsOfStarts(4));
  }

  @Test
  void aQueueElsewhereHoldsNothingBack() {
    clients.waitingAt.add(id(5));
    run(8_000, true);
    assertEquals(SEGMENTS, offers.size());
  }

  @Test
  void aQueueNarrowsTheWindowToOneMove() {
    run(3_250, true);
    int before = offers.size();
    clients.waitingAt.add(id(2));
    run(250, true);
    clients.waitingAt.clear();
    run(750, true);
    assertEquals(before + 3, offers.size());
  }

  @Test
  void aTargetTellsOfItsQueueWithTheGrant() {
    run(250, false);
    mover.receive(id(4), new Granted(offers.getFirst().number(), true), now);
    finish(0);
    mover.goOn(now);
    assertEquals(1, offers.size());
  }

  @Test
  void aRequiredRateOverridesTheQueueByNoMoreThanItNeeds() {
    clients.waitingAt.add(id(1));
    mover.require(10 * (BYTES + MigrationRequest.FIXED_BYTES));
    run(10_000, true);
    assertEquals(100, offers.size(), 3);
  }

  @Test
  void reliefsGoOneAfterTheOtherWithTheMostLoadForEachByteFirst() {
    wants.clear();
    clients.waitingAt.add(id(1));
    for (int segment = 0; segment < 3; segment++) {
      clients.waitingFor.add(segment);
      want(segment, MoveKind.BALANCE, segment == 1 ? 100 * BYTES : BYTES);
      clients.work.put(segment, List.of(1.0, 10.0, 2.0).get(segment));
    }
    run(2_000, false);
    assertEquals(List.of(2), started());
    run(500, true);
    assertEquals(List.of(2, 0, 1), started());
  }

  @Test
  void aRepairDoesNotWaitForALongMoveOfAnotherKind() {
    clients.waitingAt.add(id(1));
    run(250, false);
    want(7, MoveKind.FILL, BYTES);
    run(250, false);
    assertEquals(List.of(0, 7), started());
  }

  @Test
  void aStuckMoveHoldsTheNextBackOnlyForAWhile() {
    clients.waitingAt.add(id(1));
    run(10_000, false);
    assertEquals(1, offers.size());
    run(1_000, false);
    assertEquals(2, offers.size());
  }

  @Test
  void rolesThatFillANodeTakeTurnsAndThoseOfALeavingNodeDoNot() {
    clients.waitingAt.add(id(1));
    Placement<NodeId> passed = new Placement<>(id(2), ids(1, 2, 3));
    wants.replaceAll((segment, old) ->
        new MigrationRequest(passed, segment < 100 ? MoveKind.SPREAD : MoveKind.DRAIN, BYTES));
    run(1_000, false);
    assertEquals(
        IntStream.range(0, SEGMENTS).filter(each -> each == 0 || each >= 100).boxed().toList(),
        aims.keySet().stream().filter(each -> aims.get(each).placement().equals(passed)).toList());
  }

  @Test
  void queuedCopiesAreListed() {
    run(250, false);
    assertEquals(1, mover.movesOut());
    assertEquals(MigrationSettings.DEFAULT.fillsOut(), mover.views().size());
  }

  private final class Told implements Mover.Output {
    @Override
    public void send(NodeId to, MigrationMessage message) {
      if (message instanceof Offer offer && open.put(offer.segment(), offer) == null) {
        offers.add(offer);
      }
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
    public void happened(MoveEvent event) {}
  }

  @Test
  void onlyAMoveThatMayBeRolledBackShiftsItsReadsFirst() {
    wants.clear();
    want(0, MoveKind.BALANCE, BYTES);
    want(1, MoveKind.DRAIN, BYTES);
    run(250, false);
    assertEquals(Haste.CAUTIOUS, aims.get(0).haste());
    assertEquals(Haste.DIRECT, aims.get(1).haste());
  }

  @Test
  void aTargetThatGetsTheRoleOfAFillKeepsNoFormerMember() {
    var unused = mover.adopted(new Configuration(SEGMENTS, 1, id(2), ids(2, 3, 4)), now);
    run(250, false);
    mover.receive(id(2), new Offer(7, SEGMENTS, 1, MoveKind.SPREAD, 10), now);
    unused = mover.adopted(new Configuration(SEGMENTS, 2, id(1), ids(1, 3, 4)), now);
    run(250, false);
    assertEquals(List.of(), aims.get(SEGMENTS).learners());
  }

  @Test
  void aLongRepairStarvesNoOrder() {
    clients.waitingAt.add(id(1));
    wants.replaceAll((segment, old) -> new MigrationRequest(old.placement(), MoveKind.FILL, BYTES));
    want(150, MoveKind.MANUAL, BYTES);
    run(500, true);
    assertEquals(List.of(0, 150), started());
  }

  @Test
  void movesThatAreAlwaysDeclinedLeaveTurnsForTheOthers() {
    clients.waitingAt.add(id(1));
    for (int round = 0; round < 84; round++) {
      run(250, false);
      for (Offer offer : List.copyOf(open.values())) {
        open.remove(offer.segment());
        mover.receive(id(4), new Declined(offer.number(), DeclineReason.TOO_MANY), now);
      }
    }
    assertEquals(List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9), started());
  }

  @Test
  void aReliefDoesNotWaitForALongMoveForLoad() {
    wants.clear();
    clients.waitingAt.add(id(1));
    want(0, MoveKind.BALANCE, 20_000 * BYTES);
    want(1, MoveKind.BALANCE, 30_000 * BYTES);
    clients.work.put(0, 1.0);
    run(250, false);
    want(2, MoveKind.BALANCE, BYTES);
    clients.waitingFor.add(2);
    run(250, false);
    assertEquals(List.of(0, 2), started());
  }

  @Test
  void aDrainingNodeKeepsItsRolesUntilMostOfItsOtherCopiesHaveLeft() {
    leaving = true;
    for (int segment = 0; segment < SEGMENTS; segment++) {
      want(segment, MoveKind.DRAIN, BYTES);
      var _ = mover.adopted(new Configuration(SEGMENTS + segment, 1, id(2), ids(1, 2, 3)), now);
    }
    run(6_000, true);
    assertEquals(6, offers.size());
    for (int segment = SEGMENTS; segment < 2 * SEGMENTS; segment++) {
      var _ = mover.adopted(new Configuration(segment, 2, id(2), ids(2, 3, 4)), now);
    }
    run(7_000, true);
    assertEquals(SEGMENTS, offers.size());
  }

  @Test
  void aBusyNodeWithoutAQueueGetsOneMoveAfterTheOther() {
    clients.busy.add(id(4));
    run(10_000, true);
    assertEquals(40, offers.size());
  }
}
