package io.starling.chaos.simulation.check;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

/** Node 2 has lent segment 7 to node 1 in epoch 4. */
class LeaseLedgerTest {
  private static final int SEGMENT = 7;
  private static final NodeId PRIMARY = new NodeId(0, 1);
  private static final NodeId LENDER = new NodeId(0, 2);
  private static final NodeId OTHER = new NodeId(0, 3);
  private static final NodeId SUCCESSOR = new NodeId(0, 4);

  private final LeaseLedger ledger = new LeaseLedger();
  private boolean counted = true;

  LeaseLedgerTest() {
    ledger.leads(SEGMENT, 4, PRIMARY);
    ledger.lent(SEGMENT, 4, LENDER, PRIMARY, () -> counted);
  }

  private void assertCaught(long promisedEpoch) {
    assertThrows(
        InvariantViolatedException.class,
        () -> ledger.promised(SEGMENT, promisedEpoch, LENDER, OTHER));
  }

  @Test
  void whoHasLentPromisesTheNextEpochToNobodyElse() {
    ledger.promised(SEGMENT, 5, LENDER, PRIMARY);
    assertCaught(5);
    counted = false;
    ledger.promised(SEGMENT, 5, LENDER, OTHER);
  }

  @Test
  void norTheOneAfterItIfThePrimaryStays() {
    ledger.leads(SEGMENT, 5, PRIMARY);
    ledger.lent(SEGMENT, 4, LENDER, PRIMARY, () -> false);
    assertCaught(6);
  }

  @Test
  void whatAnHeirIsLentBindsFromTheEpochThatItLeads() {
    ledger.lent(SEGMENT, 4, LENDER, SUCCESSOR, () -> true);
    ledger.promised(SEGMENT, 5, LENDER, PRIMARY);
    assertCaught(5);
    ledger.leads(SEGMENT, 5, SUCCESSOR);
    assertCaught(6);
  }

  @Test
  void alsoIfItComesWhenThatEpochHasBegun() {
    ledger.leads(SEGMENT, 5, SUCCESSOR);
    ledger.lent(SEGMENT, 4, LENDER, SUCCESSOR, () -> true);
    assertCaught(6);
  }

  @Test
  void anotherPrimaryTakesNoLeasesOver() {
    ledger.lent(SEGMENT, 4, LENDER, SUCCESSOR, () -> true);
    ledger.leads(SEGMENT, 5, OTHER);
    ledger.promised(SEGMENT, 6, LENDER, OTHER);
  }
}
