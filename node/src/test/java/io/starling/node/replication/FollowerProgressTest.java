package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

class FollowerProgressTest {
  private final FollowerProgress recipient =
      new FollowerProgress(new NodeId(0, 1), 1, /* learner= */ true);

  @Test
  void whoAnswersInOrderIsStillTakingWhatCameLater() {
    recipient.acknowledged(7, 1_000);
    assertTrue(recipient.isStillTaking(8, 999));
  }

  @Test
  void whatWasPassedOverIsLost() {
    recipient.acknowledged(7, 1_000);
    assertFalse(recipient.isStillTaking(6, 999));
  }

  @Test
  void whoHasStoppedAnsweringMayHaveLostEverything() {
    assertFalse(recipient.isStillTaking(8, 0));
    recipient.acknowledged(7, 1_000);
    assertFalse(recipient.isStillTaking(8, 1_000));
  }
}
