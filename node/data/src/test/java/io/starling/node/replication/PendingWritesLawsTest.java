package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** The pending writes of a group of three against the plainest book-keeping there is. */
class PendingWritesLawsTest {
  private static final int STEPS = 300;
  private static final int MEMBERS = 3;
  private static final long MEMBER_SLOTS = 0b111;
  private static final long WRITE_BYTES = 10;

  /** A write, for how many it stands, and who holds it. */
  private record Noted(PendingWrite write, int writes, TreeSet<Integer> holders) {
    boolean isCommitted() {
      return holders.size() > MEMBERS / 2;
    }
  }

  @Property(tries = 200)
  void commitsAndForgetsAsAPlainBookWould(@ForAll long seed) {
    Random random = new Random(seed);
    PendingWrites pending =
        new PendingWrites(MEMBERS / 2 + 1, MEMBER_SLOTS, new ReplicationBacklog());
    TreeMap<Long, Noted> book = new TreeMap<>();
    long sequence = 0;
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(MEMBERS) == 0) {
        sequence += 1 + random.nextInt(2);
        int commands = 1 + random.nextInt(3);
        PendingWrite written = written(sequence, commands);
        pending.add(written);
        book.put(sequence, new Noted(written, commands, new TreeSet<>()));
      } else {
        hold(pending, book, 1 + random.nextLong(sequence + 1), random.nextInt(MEMBERS));
      }
      pending.release(MEMBER_SLOTS);
      while (!book.isEmpty() && book.firstEntry().getValue().holders.size() == MEMBERS) {
        book.pollFirstEntry();
      }
      assertSame(book, pending);
    }
  }

  private static PendingWrite written(long sequence, int commands) {
    Version version = new Version(1, sequence);
    Entry entry = Entry.of(version, 0, 0, new byte[0]);
    Write write = new Write.Put(version, List.of(new KeyedEntry(key(sequence), entry)));
    return new PendingWrite(write, commands, WRITE_BYTES, 0, sequence);
  }

  private static Key key(long sequence) {
    return Key.of("k" + sequence % MEMBERS);
  }

  private static void hold(
      PendingWrites pending, SortedMap<Long, Noted> book, long sequence, int slot) {
    PendingWrite _ = pending.held(sequence, slot, true);
    Noted noted = book.get(sequence);
    if (noted != null) {
      noted.holders.add(slot);
    }
  }

  private static void assertSame(SortedMap<Long, Noted> book, PendingWrites pending) {
    assertEquals(book.values().stream().mapToInt(Noted::writes).sum(), pending.size());
    assertEquals(book.isEmpty(), pending.isEmpty());
    assertEquals(book.size() * WRITE_BYTES, pending.bytes());
    assertEquals(
        book.values().stream().anyMatch(noted -> !noted.isCommitted()), pending.hasUncommitted());
    for (long sequence = 0; sequence < MEMBERS; sequence++) {
      Key key = key(sequence);
      PendingWrite latest = latestOf(book, key);
      assertEquals(
          latest == null || latest.isCommitted() ? null : latest, pending.uncommitted(key));
    }
    book.values().forEach(noted -> assertEquals(noted.isCommitted(), noted.write.isCommitted()));
  }

  private static @Nullable PendingWrite latestOf(SortedMap<Long, Noted> book, Key key) {
    return new TreeMap<>(book)
        .descendingMap().values().stream()
            .map(Noted::write)
            .filter(write -> ((Write.Put) write.write()).entries().get(0).key().equals(key))
            .findFirst()
            .orElse(null);
  }
}
