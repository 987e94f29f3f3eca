package io.starling.chaos.simulation.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.Ballot;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node speaks in epoch 5 of a segment, dies, and starts again with what is on its disk. */
final class EpochLedgerTest {
  private static final int SEGMENT = 7;
  private static final NodeId NODE = new NodeId(0, 1);
  private static final NodeId OTHER = new NodeId(0, 2);

  private final EpochLedger ledger = new EpochLedger();

  @BeforeEach
  void speak() {
    ledger.spoke(NODE, SEGMENT, 5);
    // That it speaks in an older one afterwards takes nothing back.
    ledger.spoke(NODE, SEGMENT, 4);
  }

  @Test
  void whoKnowsTheEpochMayGoOn() {
    assertDoesNotThrow(() -> restart(NODE, ChainState.of(epoch(5))));
  }

  @Test
  void whoHasOnlyAcceptedItMayGoOn() {
    Ballot ballot = new Ballot(1, OTHER);
    ChainState wedged = new ChainState(epoch(4), ballot, new Accepted(ballot, epoch(5)));
    assertDoesNotThrow(() -> restart(NODE, wedged));
  }

  @Test
  void whoKnowsOnlyTheEpochBeforeIsFoundOut() {
    assertFoundOut(() -> restart(NODE, ChainState.of(epoch(4))));
  }

  @Test
  void whoHasForgottenTheSegmentIsFoundOut() {
    assertFoundOut(() -> ledger.restarted(NODE, new TreeMap<>()));
  }

  @Test
  void whatAnotherNodeHasSaidBindsNobody() {
    assertDoesNotThrow(() -> restart(OTHER, ChainState.of(epoch(4))));
  }

  private void restart(NodeId node, ChainState onDisk) {
    SegmentRecord record = new SegmentRecord(onDisk, CopyMarks.EMPTY);
    ledger.restarted(node, new TreeMap<>(Map.of(SEGMENT, record)));
  }

  private static Configuration epoch(long epoch) {
    return new Configuration(SEGMENT, epoch, NODE, List.of(NODE, OTHER));
  }

  private static void assertFoundOut(Runnable start) {
    InvariantViolatedException violated =
        assertThrows(InvariantViolatedException.class, start::run);
    assertEquals(Invariant.I13, violated.invariant());
    assertEquals(SEGMENT, violated.segment());
  }
}
