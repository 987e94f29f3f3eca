package io.starling.node.controlloop;

import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the answer to an admin action until its change is on disk. Writes are synced in order,
 * so it is enough to wait for the latest.
 */
final class SyncBarrier {
  private static final long SYNC_SECONDS_MAX = 3;

  private volatile CountDownLatch synced = new CountDownLatch(0);

  /** Registers a write, on the control thread. Run the result when the write is on disk. */
  Runnable begin() {
    CountDownLatch latch = new CountDownLatch(1);
    synced = latch;
    return latch::countDown;
  }

  /** Reports success only once the change is on disk. Waits in the calling thread. */
  AdminAction durably(AdminAction change) {
    return parameters -> {
      Outcome outcome = change.perform(parameters);
      try {
        return outcome instanceof Done && !synced.await(SYNC_SECONDS_MAX, TimeUnit.SECONDS)
            ? new Refused("the change is in effect but not on disk yet; a crash may undo it")
            : outcome;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Refused("the node is stopping; the change may not be on disk");
      }
    };
  }
}
