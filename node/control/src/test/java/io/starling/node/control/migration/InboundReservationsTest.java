package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class InboundReservationsTest {
  private static final long SECOND = 1_000_000_000;
  private static final NodeId A = new NodeId(0, 1);
  private static final NodeId B = new NodeId(0, 2);
  private static final AdmissionState FREE = new AdmissionState(false, false, 1000, 10_000);

  private final FakeClients clients = new FakeClients();
  private final InboundReservations inbound =
      new InboundReservations(MigrationSettings.DEFAULT, clients);
  private long now = -5 * SECOND;

  private MigrationMessage offer(NodeId from, long number, int segment, MoveKind kind, long bytes) {
    return inbound.offered(from, new Offer(number, segment, 1, kind, bytes), FREE, now);
  }

  private MigrationMessage fill(NodeId from, long number, int segment, long bytes) {
    return offer(from, number, segment, MoveKind.FILL, bytes);
  }

  private MigrationMessage balance(NodeId from, long number, int segment) {
    return offer(from, number, segment, MoveKind.BALANCE, 10);
  }

  @Test
  void grantsWhatFitsItsReserveAndCountsItAsCome() {
    assertEquals(new Granted(1), fill(A, 1, 7, 600));
    assertEquals(new Declined(2, DeclineReason.TOO_MANY), fill(A, 2, 8, 401));
    assertEquals(new Granted(3), fill(B, 3, 9, 400));
    assertEquals(1000, inbound.grantedBytes());
    assertEquals(new TreeSet<>(List.of(7, 9)), inbound.admitted());
  }

  @Test
  void memoryCountsTheCopiesThatAreGrantedOrHaveJustArrived() {
    AdmissionState tight = new AdmissionState(false, false, 1000, 1000, List.of(), offer -> 100);
    Offer second = new Offer(2, 2, 1, MoveKind.FILL, 60);
    assertEquals(
        new Granted(1), inbound.offered(A, new Offer(1, 1, 1, MoveKind.FILL, 60), tight, now));
    assertEquals(new Declined(2, DeclineReason.TOO_MANY), inbound.offered(B, second, tight, now));
    inbound.ended(A, 1, now);
    assertEquals(
        new Declined(2, DeclineReason.TOO_MANY), inbound.offered(B, second, tight, now + SECOND));
    assertEquals(new Granted(2), inbound.offered(B, second, tight, now + 2 * SECOND));
    assertEquals(
        new Declined(3, DeclineReason.NO_ROOM),
        inbound.offered(A, new Offer(3, 3, 1, MoveKind.FILL, 101), tight, now + 2 * SECOND));
  }

  private MigrationMessage spread(int segment, long megabytes) {
    Offer offer = new Offer(segment, segment, 1, MoveKind.SPREAD, megabytes << 20);
    return inbound.offered(A, offer, new AdmissionState(false, false, 1L << 40, 1L << 40), now);
  }

  @Test
  void withClientsANewProcessTakesItsFirstLargeCopyAlone() {
    clients.present = true;
    for (int second = 0; second < 20; second++, now += SECOND) {
      assertEquals(new Granted(1), spread(1, 200));
      assertEquals(new Declined(2, DeclineReason.TOO_MANY), spread(2, 200));
      assertEquals(new Granted(3), spread(3, 1));
    }
    assertEquals(new Granted(2), spread(2, 200), "also if the first copy never ends");
  }

  @Test
  void aDrainDoesNotWaitForTheFirstLargeCopy() {
    clients.present = true;
    assertEquals(new Granted(1), spread(1, 200));
    Offer offer = new Offer(2, 2, 1, MoveKind.DRAIN, 200 << 20);
    assertEquals(
        new Granted(2),
        inbound.offered(A, offer, new AdmissionState(false, false, 1L << 40, 1L << 40), now));
  }

  @Test
  void withoutClientsLargeCopiesComeTogether() {
    assertEquals(new Granted(1), spread(1, 200));
    assertEquals(new Granted(2), spread(2, 200));
  }

  @Test
  void takesASingleCopyThatIsLargerThanItsReserve() {
    assertEquals(new Granted(1), fill(A, 1, 7, 9_000));
    assertEquals(new Declined(2, DeclineReason.TOO_MANY), fill(A, 2, 8, 1));
  }

  @Test
  void takesNothingThatItsDiskHasNoRoomFor() {
    assertEquals(new Declined(1, DeclineReason.NO_ROOM), fill(A, 1, 7, 10_001));
  }

  @Test
  void takesBackWhatIsNotRenewed() {
    fill(A, 1, 7, 600);
    now += 7 * SECOND;
    assertEquals(new Granted(1), fill(A, 1, 7, 600));
    now += 7 * SECOND;
    inbound.expire(now);
    assertEquals(1, inbound.count());
    now += SECOND;
    inbound.expire(now);
    assertEquals(0, inbound.count());
  }

  @Test
  void givesBackWhatHasEnded() {
    fill(A, 1, 7, 600);
    inbound.ended(B, 1, now);
    inbound.ended(A, 2, now);
    assertEquals(1, inbound.count(), "others end nothing of it");
    inbound.ended(A, 1, now);
    assertEquals(0, inbound.grantedBytes());
  }

  @Test
  void aSegmentHasOneGrant() {
    fill(A, 1, 7, 600);
    assertEquals(new Granted(5), fill(B, 5, 7, 500));
    assertEquals(500, inbound.grantedBytes());
    inbound.ended(A, 1, now);
    assertEquals(1, inbound.count());
  }

  @Test
  void takesLoadFromOneSourceAtATimeAndFeelsItFirst() {
    assertEquals(new Granted(1), balance(A, 1, 7));
    assertEquals(new Granted(2), balance(A, 2, 8));
    assertEquals(new Declined(3, DeclineReason.NOT_CAUGHT_UP), balance(B, 3, 9));
    inbound.ended(A, 1, now);
    inbound.ended(A, 2, now);
    assertEquals(new Declined(4, DeclineReason.NOT_CAUGHT_UP), balance(B, 4, 9));
    now += MigrationSettings.DEFAULT.settle().toNanos();
    assertEquals(new Granted(5), balance(B, 5, 9));
  }

  @Test
  void aSaturatedSourceDoesNotWaitForAnother() {
    assertEquals(new Granted(1), balance(A, 1, 7));
    Offer offer = new Offer(2, 8, 1, MoveKind.BALANCE, 10);
    assertEquals(
        new Declined(2, DeclineReason.BUSY),
        inbound.offered(B, offer, new AdmissionState(false, true, 1000, 1000, List.of(B)), now));
    assertEquals(
        new Granted(2),
        inbound.offered(B, offer, new AdmissionState(false, false, 1000, 1000, List.of(B)), now));
  }

  @Test
  void aBatchOfLoadHasABound() {
    for (int segment = 0; segment < MigrationSettings.DEFAULT.batchIn(); segment++) {
      assertEquals(new Granted(segment), balance(A, segment, segment));
    }
    assertEquals(new Declined(100, DeclineReason.NOT_CAUGHT_UP), balance(A, 100, 100));
    assertEquals(new Granted(101), fill(A, 101, 101, 1), "what is missing does not wait");
  }

  @Test
  void takesNoLoadWhenItIsBusyAndNothingWhenItLeaves() {
    Offer load = new Offer(1, 7, 1, MoveKind.BALANCE, 10);
    assertEquals(
        new Declined(1, DeclineReason.BUSY),
        inbound.offered(A, load, new AdmissionState(false, true, 1000, 1000), now));
    Offer missing = new Offer(2, 7, 1, MoveKind.FILL, 10);
    assertEquals(
        new Granted(2),
        inbound.offered(A, missing, new AdmissionState(false, true, 1000, 1000), now));
    assertEquals(
        new Declined(3, DeclineReason.LEAVING),
        inbound.offered(
            A,
            new Offer(3, 8, 1, MoveKind.FILL, 10),
            new AdmissionState(true, false, 1000, 1000),
            now));
  }

  @Test
  void hasABoundForAllTogether() {
    for (int segment = 0; segment < MigrationSettings.DEFAULT.fillsIn(); segment++) {
      assertEquals(new Granted(segment), fill(A, segment, segment, 1));
    }
    assertEquals(new Declined(1000, DeclineReason.TOO_MANY), fill(A, 1000, 1000, 1));
    assertTrue(inbound.grantedBytes() <= FREE.reserveBytesMax());
  }
}
