package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.loop.StoreThread;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.journal.Checkpoint;
import io.starling.storage.journal.JournalSettings;
import io.starling.storage.journal.MappedJournal;
import io.starling.storage.segment.StoreCatalogue;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When stores are made durable, so that the journal can be cut. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
final class CheckpointsTest {
  private static final int GROWTH_MAX = 4_000;
  private static final int RECORD_MAX = 100;

  @TempDir private Path directory;

  private final StoreThread thread =
      new StoreThread(
          "stores",
          failure -> {
            throw failure;
          });

  @AfterEach
  void end() {
    thread.close();
  }

  /** Members of a segment journal the same: at the same length they would all begin at once. */
  @Test
  void eachNodeBeginsAtAnotherLengthOfTheSameJournal() throws InterruptedException {
    TreeSet<Long> lengths = new TreeSet<>();
    for (int node = 0; node < 5; node++) {
      lengths.add(grownUntilTheStoresAreSynced(node));
    }
    assertTrue(lengths.first() >= GROWTH_MAX / 2, lengths::toString);
    assertTrue(lengths.last() <= GROWTH_MAX + RECORD_MAX, lengths::toString);
    assertTrue(lengths.size() >= 4, lengths::toString);
  }

  private long grownUntilTheStoresAreSynced(int node) throws InterruptedException {
    Path own = directory.resolve("node" + node);
    try (MappedJournal journal =
            MappedJournal.open(
                own.resolve("journal"), new JournalSettings(1 << 20), bytes -> true);
        StoreCatalogue stores =
            StoreCatalogue.open(
                own.resolve("segments"), PreviousStop.CLEAN, bytes -> true, (segment, key) -> {})) {
      var unused = journal.replay((position, record) -> {});
      stores.create(3).sync();
      CountDownLatch begun = new CountDownLatch(1);
      Checkpoints checkpoints =
          new Checkpoints(
              journal,
              new Checkpoint(journal, stores, begun::countDown),
              thread,
              new SplittableRandom(node),
              () -> GROWTH_MAX);
      while (begun.getCount() > 0) {
        write(journal);
        checkpoints.goOn(Long.MAX_VALUE, () -> {});
        awaitThread();
      }
      long grown = checkpoints.grownBytes();
      CountDownLatch cut = new CountDownLatch(1);
      while (cut.getCount() > 0) {
        awaitThread();
        checkpoints.goOn(Long.MAX_VALUE, cut::countDown);
      }
      assertEquals(0, checkpoints.grownBytes());
      return grown;
    }
  }

  private static void write(MappedJournal journal) {
    long position = journal.appendReset(3);
    assertTrue(journal.sync() >= position);
  }

  /** What the thread was given before is done then. */
  private void awaitThread() throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    thread.execute(done::countDown);
    done.await();
  }
}
