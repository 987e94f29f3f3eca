package io.starling.gossip.lineage;

import static io.starling.gossip.lineage.LineageTable.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.lineage.Lineage.Order;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LineagesTest implements Lineages.Output {
  private static final NodeId SELF = new NodeId(0, 1);
  private static final NodeId PEER = new NodeId(0, 2);
  private static final NodeId THIRD = new NodeId(0, 3);
  private static final Lineage SNAPSHOT = Lineage.NONE.withRun(1, false).advanced();
  private static final Lineage LATER = SNAPSHOT.advanced().withRun(2, false);
  private static final Lineage FORKED = SNAPSHOT.withRun(3, false);

  private final List<Runnable> disk = new ArrayList<>();
  private final List<Map<NodeId, Lineage>> sent = new ArrayList<>();
  private LineageRecord stored = new LineageRecord(SNAPSHOT, Map.of(PEER, LATER), false, 0);
  private int rollbacks;
  private int repairs;
  private int restores;
  private int level = FeatureLevel.LATEST;
  private long wallMillis = 1_000;
  private boolean connected;
  private final Lineages node = new Lineages(SELF, stored, true, 9, () -> level, this);

  @Test
  void aCopyIsEarlierThanItsOriginalUntilItRunsByItself() {
    assertEquals(Order.EARLIER, SNAPSHOT.relativeTo(LATER));
    assertEquals(Order.EARLIER, Lineage.NONE.relativeTo(SNAPSHOT));
    assertEquals(Order.LATER, LATER.relativeTo(SNAPSHOT.advanced()));
    assertEquals(Order.SAME, LATER.relativeTo(LATER));
    assertEquals(Order.DIVERGED, FORKED.relativeTo(SNAPSHOT.advanced()));
    assertEquals(Order.DIVERGED, SNAPSHOT.advanced().relativeTo(FORKED));
    assertEquals(Order.DIVERGED, FORKED.relativeTo(SNAPSHOT.withRun(4, false)));
  }

  @Test
  void manyRestartsNeverLookLikeADivergence() {
    Lineage lineage = SNAPSHOT;
    for (int run = 0; run < 3 * Lineage.RUNS_MAX; run++) {
      Lineage next = lineage.withRun(100 + run, false).advanced();
      assertEquals(Order.LATER, next.relativeTo(lineage));
      assertEquals(Order.EARLIER, SNAPSHOT.relativeTo(next));
      lineage = next;
    }
  }

  @Test
  void aRolledBackNodeStaysClosedUntilItsMarksAndItsNewLineageAreOnDisk() {
    testify(SNAPSHOT.advanced(), Twin.NONE);
    testify(LATER, Twin.NONE);
    assertFalse(node.admit(PEER, LATER));
    node.endInquiry();
    assertEquals(1, rollbacks);
    disk.removeFirst().run();
    assertFalse(node.admit(PEER, LATER));
    disk.removeFirst().run();
    assertTrue(node.admit(PEER, LATER));
    assertEquals(Order.LATER, node.own().relativeTo(LATER));
    assertTrue(stored.repairing());

    for (int second = 0; second < 30; second++) {
      node.tick(false, /* hasPeers= */ second >= 21);
    }
    assertEquals(0, repairs);
    node.tick(false, true);
    assertEquals(1, repairs);
  }

  @Test
  void aRepairThatNoPeerHasAdmittedContinuesProgressThatCameLate() {
    repair();

    testify(LATER.advanced(), Twin.NONE);
    assertFalse(node.admit(PEER, LATER));
    disk.removeFirst().run();
    disk.removeFirst().run();

    assertEquals(Order.LATER, node.own().relativeTo(LATER.advanced()));
    testify(LATER.advanced().advanced(), Twin.NONE);
    assertEquals(2, rollbacks);
  }

  @Test
  void aRepairedCopyDoesNotWaitForItsOriginalToStop() {
    repair();
    testify(LATER.advanced(), Twin.RUNNING);
    testify(LATER.advanced(), Twin.NONE);
    assertEquals(1, rollbacks);
  }

  @Test
  void aRepairedCopyDoesNotFollowALaterRunOfItsOriginal() {
    repair();
    testify(LATER.withRun(7, false), Twin.NONE);
    assertEquals(1, rollbacks);
  }

  private void repair() {
    testify(LATER, Twin.NONE);
    node.endInquiry();
    disk.removeFirst().run();
    disk.removeFirst().run();
  }

  @Test
  void aNodeThatHasJoinedBelievesNobodyAboutItself() {
    node.endInquiry();
    assertTrue(node.admit(PEER, LATER));
    testify(LATER, Twin.NONE);
    testify(LATER, Twin.RUNNING);
    assertEquals(0, rollbacks);
    assertFalse(node.isClone());
  }

  @Test
  void aWitnessThatComesAfterANewNodeStartsAnotherInquiry() {
    node.endInquiry();
    assertTrue(node.admit(THIRD, Lineage.NONE));
    assertTrue(node.admit(THIRD, SNAPSHOT));
    testify(LATER, Twin.NONE);
    assertTrue(node.isInquiring());
    assertEquals(0, rollbacks);
    node.endInquiry();
    assertEquals(1, rollbacks);
  }

  @Test
  void aNewNodeThatHasRunBeforeIsNoWitnessEither() {
    node.endInquiry();
    assertTrue(node.admit(THIRD, SNAPSHOT));
    assertFalse(node.hasJoined());
    assertTrue(node.admit(PEER, LATER));
    assertTrue(node.hasJoined());
  }

  @Test
  void aPeerOfAnotherHistoryIsNoWitness() {
    node.testified(new Testimony(THIRD, SNAPSHOT, SNAPSHOT, false, Twin.NONE));
    node.testified(new Testimony(PEER, FORKED, LATER, false, Twin.RUNNING));
    node.testified(new Testimony(PEER, FORKED, LATER, false, Twin.NONE));
    node.endInquiry();
    assertEquals(0, rollbacks);
    assertTrue(node.admit(PEER, LATER));
  }

  @Test
  void aCopyOfARunningNodeIsNotRepaired() {
    testify(LATER, Twin.NONE);
    testify(LATER, Twin.UNCERTAIN);
    assertTrue(node.takeTwinSuspicion());
    testify(LATER, Twin.RUNNING);
    node.endInquiry();
    assertTrue(node.isClone());
    assertFalse(node.admit(PEER, LATER));
    assertEquals(0, rollbacks);
  }

  @Test
  void onlyOwnWritesAreProgressAndOnlyStoredOnesArePublished() {
    node.endInquiry();
    assertTrue(node.admit(PEER, LATER));
    assertEquals(List.of(), sent);
    disk.removeFirst().run();
    assertEquals(List.of(Map.of(SELF, SNAPSHOT.withRun(9, false))), sent);

    node.receive(PEER, confirmed(Map.of(PEER, LATER.advanced())));
    node.tick(false, true);
    disk.removeFirst().run();
    node.tick(false, true);
    assertEquals(LATER.advanced(), stored.of(PEER));
    assertEquals(List.of(), disk);
    assertEquals(1, sent.size());
  }

  @Test
  void aRepairThatAnotherMemberTellsOfReplacesWhatWasWitnessed() {
    node.receive(THIRD, confirmed(Map.of(PEER, FORKED)));
    assertEquals(LATER, node.witnessed(PEER));
    Lineage repaired = SNAPSHOT.withRun(5, true);
    connected = true;
    node.receive(THIRD, confirmed(Map.of(PEER, repaired)));
    assertEquals(LATER, node.witnessed(PEER));
    connected = false;
    node.receive(THIRD, confirmed(Map.of(PEER, repaired)));
    node.receive(THIRD, confirmed(Map.of(PEER, LATER)));
    assertEquals(repaired, node.witnessed(PEER));
    assertEquals(List.of(Map.of(PEER, repaired)), sent);
  }

  @ParameterizedTest
  @CsvSource({"10, true", "20, false"})
  void aRepairOfAConnectedNodeCountsOnlyIfItsConnectionEndsSoon(int seconds, boolean counts) {
    Lineage repaired = LATER.withRun(5, true);
    connected = true;
    node.receive(THIRD, confirmed(Map.of(PEER, repaired)));
    for (int second = 0; second < seconds; second++) {
      node.tick(false, true);
    }
    assertEquals(LATER, node.witnessed(PEER));
    connected = false;
    node.tick(false, true);
    assertEquals(counts ? repaired : LATER, node.witnessed(PEER));
  }

  @Test
  void aNodeThatMakesProgressEndsTheDisputeAboutIt() {
    connected = true;
    node.receive(THIRD, confirmed(Map.of(PEER, LATER.withRun(5, true))));
    for (int tick = 0; tick < 3; tick++) {
      node.tick(false, true);
    }
    node.receive(PEER, confirmed(Map.of(PEER, LATER.advanced())));
    connected = false;
    node.tick(false, true);
    assertEquals(LATER.advanced(), node.witnessed(PEER));
  }

  @Test
  void progressThatWasStillInFlightEndsNoDispute() {
    connected = true;
    Lineage repaired = LATER.withRun(5, true);
    node.receive(THIRD, confirmed(Map.of(PEER, repaired)));
    node.receive(PEER, confirmed(Map.of(PEER, LATER.advanced())));
    connected = false;
    node.tick(false, true);
    assertEquals(repaired, node.witnessed(PEER));
  }

  @ParameterizedTest
  @CsvSource({"5, true, 1", "5, false, 0", "4, true, 0"})
  void aRollbackIsARestoreIfNoWitnessHasStayedUp(
      int featureLevel, boolean allRestarted, int count) {
    level = featureLevel;
    node.testified(new Testimony(PEER, LATER, LATER, true, Twin.NONE));
    node.testified(new Testimony(THIRD, LATER, LATER, allRestarted, Twin.NONE));
    node.endInquiry();
    assertEquals(count, restores);
    assertEquals(1 - count, rollbacks);
  }

  @Test
  void aLateNodeDisownsItsCopiesBeforeItFollowsPeersThatWentOnFromOlderDisks() {
    meetARival(SNAPSHOT.advanced(), Twin.NONE);
    assertEquals(1, restores);
    assertFalse(node.isOpen());
    disk.removeFirst().run();
    disk.removeFirst().run();
    assertTrue(node.isOpen());
    pass(3);
    assertEquals(LATER, node.witnessed(PEER));
    pass(1);
    disk.removeFirst().run();
    assertEquals(1, restores);
    assertEquals(FORKED, stored.of(PEER));
    assertEquals(Order.LATER, node.own().relativeTo(SNAPSHOT.advanced()));

    assertEquals(Optional.of(new Restore(wallMillis, List.of(SELF))), node.recentRestore());
    wallMillis += Duration.ofDays(1).toMillis();
    assertEquals(Optional.empty(), node.recentRestore());
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void aRivalIsAStrayCopyIfAPeerHasHeardItsOriginalRunning(boolean heard, int count) {
    node.endInquiry();
    meetARival(SNAPSHOT, Twin.NONE);
    node.receive(
        THIRD, new LineageTable(Map.of(PEER, LATER), heard ? Set.of() : Set.of(PEER), false));
    pass(10);
    assertEquals(count, restores);
    assertEquals(heard ? LATER : FORKED, node.witnessed(PEER));
  }

  @ParameterizedTest
  @CsvSource({"590, false, 1", "600, false, 0", "0, true, 0"})
  void aClusterThatHasRunForLongWithoutANodeFollowsNoCopyOfIt(
      int ticks, boolean peerHasSettled, int count) {
    node.endInquiry();
    assertTrue(node.admit(PEER, LATER));
    disk.removeFirst().run();
    node.receive(THIRD, new LineageTable(Map.of(PEER, LATER), Set.of(PEER), peerHasSettled));
    for (int tick = 0; tick < ticks; tick++) {
      node.tick(false, true);
    }
    meetARival(SNAPSHOT, Twin.NONE);
    pass(10);
    assertEquals(count, restores);
  }

  @Test
  void noNodeFollowsAClusterThatHasItsOwnCopyOfIt() {
    meetARival(Lineage.NONE.withRun(1, false).withRun(8, false), Twin.NONE);
    meetARival(LATER, Twin.UNCERTAIN);
    pass(10);
    assertEquals(0, restores);
    assertEquals(LATER, node.witnessed(PEER));
  }

  @Test
  void belowLevelFiveARivalStaysApart() {
    level = FeatureLevel.RESILIENT;
    meetARival(SNAPSHOT, Twin.NONE);
    node.receive(THIRD, confirmed(Map.of(PEER, FORKED)));
    pass(10);
    assertEquals(0, restores);
    assertEquals(LATER, node.witnessed(PEER));
  }

  private void meetARival(Lineage ofThisNode, Twin twin) {
    node.testified(new Testimony(PEER, FORKED, ofThisNode, true, twin));
    node.endInquiry();
  }

  private void pass(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      node.tick(false, false);
    }
  }

  @Test
  void recordsRoundTripAndGarbageIsRefused() {
    LineageRecord record = new LineageRecord(LATER.withRun(7, true), Map.of(PEER, FORKED), true, 5);
    assertEquals(record, LineageCodec.decodeRecord(LineageCodec.encode(record)));
    LineageTable table =
        new LineageTable(
            Map.of(PEER, FORKED, THIRD, LATER.with(new Lineage.Run(7, 0, true, 99))),
            Set.of(PEER),
            true);
    assertEquals(table, LineageCodec.decodeTable(LineageCodec.encode(table)));
    assertThrows(
        IllegalArgumentException.class,
        () -> LineageCodec.decodeTable(new byte[] {10, 4, 26, 2, 8, 5}));
  }

  private void testify(Lineage ofThisNode, Twin twin) {
    node.testified(new Testimony(PEER, LATER, ofThisNode, false, twin));
  }

  @Override
  public void store(LineageRecord record, Runnable then) {
    disk.add(() -> {
      stored = record;
      then.run();
    });
  }

  @Override
  public boolean isConnected(NodeId peer) {
    return connected;
  }

  @Override
  public void broadcast(LineageTable table) {
    sent.add(table.lineages());
  }

  @Override
  public void rolledBack(NodeId witness, Runnable then) {
    rollbacks++;
    disk.add(then);
  }

  @Override
  public void restored(Runnable then) {
    restores++;
    disk.add(then);
  }

  @Override
  public boolean hasSeenAllPrimaries() {
    return true;
  }

  @Override
  public long wallMillis() {
    return wallMillis;
  }

  @Override
  public void repaired() {
    repairs++;
  }
}
