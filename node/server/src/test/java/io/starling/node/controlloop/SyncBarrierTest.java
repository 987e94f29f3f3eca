package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SyncBarrierTest {
  @Test
  void reportsSuccessOnlyAfterTheSync() {
    SyncBarrier barrier = new SyncBarrier();
    AdminAction action = barrier.durably(parameters -> new Done("paused"));
    Runnable sync = barrier.begin();
    assertEquals(
        new Refused("the change is in effect but not on disk yet; a crash may undo it"),
        action.perform(Map.of()));
    sync.run();
    assertEquals(new Done("paused"), action.perform(Map.of()));
  }
}
