package io.starling.gossip.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.lineage.Lineage.Order;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
  private LineageRecord stored = new LineageRecord(SNAPSHOT, Map.of(PEER, LATER), false);
  private int rollbacks;
  private int repairs;
  private boolean connected;
  private final Lineages node = new Lineages(SELF, stored, true, 9, () -> true, this);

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
    node.testified(new Testimony(PEER, FORKED, LATER, Twin.RUNNING));
    node.testified(new Testimony(PEER, FORKED, LATER, Twin.NONE));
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

    node.receive(PEER, Map.of(PEER, LATER.advanced()));
    node.tick(false, true);
    disk.removeFirst().run();
    node.tick(false, true);
    assertEquals(LATER.advanced(), stored.of(PEER));
    assertEquals(List.of(), disk);
    assertEquals(1, sent.size());
  }

  @Test
  void aRepairThatAnotherMemberTellsOfReplacesWhatWasWitnessed() {
    node.receive(THIRD, Map.of(PEER, FORKED));
    assertEquals(LATER, node.witnessed(PEER));
    Lineage repaired = SNAPSHOT.withRun(5, true);
    connected = true;
    node.receive(THIRD, Map.of(PEER, repaired));
    assertEquals(LATER, node.witnessed(PEER));
    connected = false;
    node.receive(THIRD, Map.of(PEER, repaired));
    node.receive(THIRD, Map.of(PEER, LATER));
    assertEquals(repaired, node.witnessed(PEER));
    assertEquals(List.of(Map.of(PEER, repaired)), sent);
  }

  @ParameterizedTest
  @CsvSource({"10, true", "20, false"})
  void aRepairOfAConnectedNodeCountsOnlyIfItsConnectionEndsSoon(int seconds, boolean counts) {
    Lineage repaired = LATER.withRun(5, true);
    connected = true;
    node.receive(THIRD, Map.of(PEER, repaired));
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
    node.receive(THIRD, Map.of(PEER, LATER.withRun(5, true)));
    for (int tick = 0; tick < 3; tick++) {
      node.tick(false, true);
    }
    node.receive(PEER, Map.of(PEER, LATER.advanced()));
    connected = false;
    node.tick(false, true);
    assertEquals(LATER.advanced(), node.witnessed(PEER));
  }

  @Test
  void progressThatWasStillInFlightEndsNoDispute() {
    connected = true;
    Lineage repaired = LATER.withRun(5, true);
    node.receive(THIRD, Map.of(PEER, repaired));
    node.receive(PEER, Map.of(PEER, LATER.advanced()));
    connected = false;
    node.tick(false, true);
    assertEquals(repaired, node.witnessed(PEER));
  }

  @Test
  void recordsRoundTripAndGarbageIsRefused() {
    LineageRecord record = new LineageRecord(LATER.withRun(7, true), Map.of(PEER, FORKED), true);
    assertEquals(record, LineageCodec.decodeRecord(LineageCodec.encode(record)));
    assertEquals(
        record.witnessed(), LineageCodec.decodeTable(LineageCodec.encode(record.witnessed())));
    assertThrows(
        IllegalArgumentException.class,
        () -> LineageCodec.decodeTable(new byte[] {10, 4, 26, 2, 8, 5}));
  }

  private void testify(Lineage ofThisNode, Twin twin) {
    node.testified(new Testimony(PEER, LATER, ofThisNode, twin));
  }

  @Override
  public void store(LineageRecord record, Runnable then) {
    disk.add(
        () -> {
          stored = record;
          then.run();
        });
  }

  @Override
  public boolean isConnected(NodeId peer) {
    return connected;
  }

  @Override
  public void broadcast(Map<NodeId, Lineage> table) {
    sent.add(table);
  }

  @Override
  public void rolledBack(NodeId witness, Runnable then) {
    rollbacks++;
    disk.add(then);
  }

  @Override
  public void repaired() {
    repairs++;
  }
}
