package io.starling.node.loop;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.disk.DataDisk;
import io.starling.node.disk.DiskSettings;
import io.starling.node.disk.TestDisk;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When what comes to a loop is taken, and in which order. */
class InboxTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<String> taken = new ArrayList<>();
  private final List<RuntimeException> bugs = new ArrayList<>();
  private long nowNanos;
  private @Nullable SegmentCopy copy;
  private final Inbox inbox =
      new Inbox(
          tasks::add, () -> new Now(nowNanos, 0), segment -> copy, segment -> true, bugs::add);

  private void add(long connection, String command) {
    List<byte[]> words =
        Arrays.stream(command.split(" ")).map(word -> word.getBytes(US_ASCII)).toList();
    inbox.add(
        new SegmentRequest(7, words, Levels.DEFAULT, connection),
        now -> taken.add(command + " at " + now.monotonicNanos()));
  }

  private void addStep(Inbox.Input step) {
    inbox.add(step, 1, /* mayWrite= */ false);
  }

  private void endTurn() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void takesAllOfATurnInOrderAtATimeWhenAllHaveCome() {
    add(1, "SET a 1");
    nowNanos = 5;
    add(2, "GET a");
    assertEquals(List.of(), taken);
    assertEquals(1, tasks.size());
    nowNanos = 9;
    endTurn();
    assertEquals(List.of("SET a 1 at 9", "GET a at 9"), taken);
  }

  @Test
  void waitsForNoMoreWhenItIsFull() {
    for (int i = 1; i < Inbox.INPUTS_MAX; i++) {
      add(1, "SET a 1");
    }
    assertEquals(0, taken.size());
    add(1, "SET a 1");
    assertEquals(Inbox.INPUTS_MAX, taken.size());
  }

  @Test
  void letsOneConnectionReadOnlyALittleAheadOfItsReplies() {
    for (int connection = 1; connection <= 2 * Inbox.READS_IN_A_ROW_MAX; connection++) {
      add(connection, "GET a");
    }
    for (int i = 1; i < Inbox.READS_IN_A_ROW_MAX; i++) {
      add(99, "GET a");
      add(99, "SET a 1");
    }
    assertEquals(0, taken.size());
    add(99, "GET a");
    assertEquals(4 * Inbox.READS_IN_A_ROW_MAX - 1, taken.size());
  }

  @Test
  void letsItReadFurtherAheadWhileNoReplyCanBeLarge(@TempDir Path directory) {
    DataDisk disk = TestDisk.open(DiskSettings.of(directory, true, 0), new NodeId(1, 1));
    try {
      SegmentCopy own = disk.openCopy(7, Version.ZERO);
      copy = own;
      assertEquals(Inbox.INPUTS_MAX, readsUntilTaken("GET a"));
      assertEquals(Inbox.READS_IN_A_ROW_MAX, readsUntilTaken("MGET a b"));
      add(2, "SETRANGE a 8000000 x");
      assertEquals(Inbox.READS_IN_A_ROW_MAX, readsUntilTaken("GET a"));
      Entry large = Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[20_000]);
      own.apply(new Write.Put(large.version(), List.of(new KeyedEntry(Key.of("a"), large))));
      assertEquals(Inbox.READS_IN_A_ROW_MAX, readsUntilTaken("GET a"));
    } finally {
      disk.close();
    }
  }

  private int readsUntilTaken(String read) {
    taken.clear();
    int reads = 0;
    while (taken.isEmpty() && reads <= Inbox.INPUTS_MAX) {
      add(1, read);
      reads++;
    }
    return reads;
  }

  @Test
  void whatAStepAddsOvertakesNothingAndGetsATimeOfItsOwn() {
    addStep(now -> {
      nowNanos = 3;
      add(1, "GET added");
      inbox.takeAll();
    });
    add(1, "GET waiting");
    endTurn();
    assertEquals(List.of("GET waiting at 0", "GET added at 3"), taken);
  }

  @Test
  void aBugCostsItsStepAndNoOther() {
    RuntimeException bug = new IllegalStateException();
    addStep(now -> {
      throw bug;
    });
    add(1, "GET a");
    endTurn();
    assertEquals(List.of(bug), bugs);
    assertEquals(List.of("GET a at 0"), taken);
  }
}
