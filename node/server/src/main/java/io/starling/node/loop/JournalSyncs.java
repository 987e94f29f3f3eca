package io.starling.node.loop;

import io.netty.util.concurrent.EventExecutor;
import io.starling.storage.journal.JournalBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks for one sync of the journal for all of a loop's turn, once that turn's records are written.
 * Belongs to that loop.
 */
final class JournalSyncs {
  private final EventExecutor loop;
  private final JournalBuffer journal;
  private final DiskThread disk;
  private List<Runnable> waiting = new ArrayList<>();

  JournalSyncs(EventExecutor loop, JournalBuffer journal, DiskThread disk) {
    this.loop = loop;
    this.journal = journal;
    this.disk = disk;
  }

  /** Runs a task in the loop when all that it has appended so far is on disk. */
  void await(Runnable then) {
    if (waiting.isEmpty()) {
      loop.execute(this::request);
    }
    waiting.add(then);
  }

  private void request() {
    List<Runnable> tasks = waiting;
    waiting = new ArrayList<>();
    journal.flush();
    disk.whenLogSynced(loop, () -> DiskThread.runAll(tasks));
  }
}
