package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.quota.Shortage;
import io.starling.node.replication.FollowerProgress.State;
import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

class ProgressTrackerTest {
  private static final NodeId B = Ensemble.id('b');
  private static final NodeId C = Ensemble.id('c');
  private static final NodeId D = Ensemble.id('d');

  private final ProgressTracker followers =
      new ProgressTracker(Ensemble.configuration(1, "a/abc"), Ensemble.id('a'));

  private FollowerProgress follower(NodeId node) {
    FollowerProgress found = followers.find(node);
    if (found == null) {
      throw new AssertionError(node + " is no recipient");
    }
    return found;
  }

  @Test
  void membersHaveTheFirstSlotsAfterThePrimary() {
    assertEquals(0b111, followers.memberSlots());
    assertEquals(0b001, followers.trackedSlots());
    follower(C).become(State.SYNCING);
    assertEquals(0b101, followers.trackedSlots());
    assertFalse(followers.allMembersInSync());
  }

  @Test
  void countsItselfAmongTheMembersInSync() {
    assertEquals(1, followers.membersInSync());
    follower(B).become(State.IN_SYNC);
    follower(C).become(State.IN_SYNC);
    assertEquals(3, followers.membersInSync());
    assertTrue(followers.allMembersInSync());
  }

  @Test
  void aStoreHasRoomAgainOnceItTakesTheWriteThatItRefused() {
    follower(B).refused(5, Shortage.STORE);
    follower(B).took(6, /* setsValue= */ false);
    assertEquals(Shortage.STORE, follower(B).shortage());
    follower(B).took(5, /* setsValue= */ false);
    assertNull(follower(B).shortage());
  }

  @Test
  void aLearnerIsKeptInSyncButIsNoMember() {
    assertTrue(followers.addLearner(D));
    assertTrue(followers.addLearner(D));
    assertEquals(3, followers.all().size());
    follower(D).become(State.IN_SYNC);
    assertEquals(0b111, followers.memberSlots());
    assertEquals(0b1001, followers.trackedSlots());
    assertEquals(1, followers.membersInSync());
  }

  @Test
  void letsGoOfLearnersAndNeverOfMembers() {
    followers.addLearner(D);
    followers.retainLearners(Ensemble.members("a"));
    assertNull(followers.find(D));
    assertEquals(2, followers.all().size());
  }

  @Test
  void aSlotIsNeverGivenTwice() {
    for (int i = 0; i < 100; i++) {
      followers.addLearner(D);
      followers.retainLearners(Ensemble.members("abc"));
    }
    assertFalse(followers.addLearner(D));
    assertNull(followers.find(D), "all slots of this epoch are used up");
  }

  @Test
  void tooManyAreFullWhenNoMajorityIsLeft() {
    follower(B).refused(1, Shortage.DISK);
    assertFalse(followers.tooManyFull());
    follower(C).refused(1, Shortage.MEMORY);
    assertTrue(followers.tooManyFull());
    assertFalse(followers.tooManyDisksFull());
    follower(C).refused(1, Shortage.DISK);
    assertTrue(followers.tooManyDisksFull());
    follower(C).become(State.IN_SYNC);
    assertFalse(followers.tooManyFull(), "who was made equal has room again");
  }

  @Test
  void whoTakesARemovalMayStillLackMemory() {
    follower(B).refused(1, Shortage.MEMORY);
    follower(B).took(2, false);
    assertEquals(1, followers.membersShortOf(Shortage.MEMORY));
    follower(B).took(2, true);
    assertEquals(0, followers.membersShortOf(Shortage.MEMORY));
    follower(B).refused(1, Shortage.DISK);
    follower(B).took(2, false);
    assertEquals(0, followers.membersShortOf(Shortage.DISK));
  }

  @Test
  void whoFellBehindHasReachedNoBarrier() {
    FollowerProgress b = follower(B);
    b.become(State.IN_SYNC);
    b.barrierReached(7);
    b.barrierReached(5);
    assertEquals(7, b.barrierReached());
    b.become(State.BEHIND);
    assertEquals(-1, b.barrierReached());
  }
}
