package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

class FollowerProgressTest {
  private final FollowerProgress follower =
      new FollowerProgress(new NodeId(0, 1), 1, /* learner= */ true);

  @Test
  void whoAnswersInOrderIsStillTakingWhatCameLater() {
    follower.acknowledged(7, 1_000);
    assertTrue(follower.isStillTaking(8, 999));
  }

  @Test
  void whatWasPassedOverIsLost() {
    follower.acknowledged(7, 1_000);
    assertFalse(follower.isStillTaking(6, 999));
  }

  @Test
  void whoHasStoppedAnsweringMayHaveLostEverything() {
    assertFalse(follower.isStillTaking(8, 0));
    follower.acknowledged(7, 1_000);
    assertFalse(follower.isStillTaking(8, 1_000));
  }
}
