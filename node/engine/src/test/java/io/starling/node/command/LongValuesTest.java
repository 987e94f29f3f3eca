package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Strings and elements that are longer than an entry. In a command, # stands for one. */
class LongValuesTest {
  private static final byte[] LONG = new byte[Entry.VALUE_LENGTH_MAX + 1_001];

  static {
    new Random(1).nextBytes(LONG);
  }

  private final FakeSegment segment = new FakeSegment(1);

  @ParameterizedTest
  @CsvSource({
    "set k #, get k",
    "set k # nx ex 9, getex k persist",
    "setnx k #, getdel k",
    "psetex k 9 #, getset k x",
    "mset a b k #, mget k",
    "append k #, getrange k 0 -1",
    "setrange k 0 #, set k x get",
    "rpush k a #, rpop k",
    "hset k f #, hget k f",
    "hset k # v, hkeys k",
    "sadd k #, spop k",
    "zadd k 1 #, zrange k 0 0",
    "xadd k 1 f #, xrange k - +"
  })
  void isStoredDumpedRestoredAndReturnedOnlyWhereTheViewAllowsIt(String write, String read) {
    assertTrue(Words.show(call(write)).matches("-ERR value is \\d+ bytes; the limit is 8388608"));
    assertEquals(0, segment.pages().count());

    segment.onWorker();
    assertFalse(call(write) instanceof Reply.Failure);
    assertTrue(segment.takeHeldMax() < LONG.length / 2 || !write.startsWith("set"));
    assertTrue(segment.pages().count() < 300);
    assertEquals(segment.pages().storedBytes(), extent().bytes());
    List<byte[]> restore = new ArrayList<>(Words.of("restore", "k", "0", "", "replace"));
    restore.set(3, lastBytes(call("dump k")));
    assertEquals(Reply.OK, CommandTable.evaluate(segment, restore));
    assertTrue(extent().pageCount() < 300);

    assertArrayEquals(LONG, lastBytes(call(read)));
    assertTrue(segment.takeHeldMax() >= LONG.length);
  }

  @ParameterizedTest
  @CsvSource({"rpush k a #, lrem k 0 #", "hset k a b # v, hdel k #", "zadd k 1 a 2 #, zrem k #"})
  void aRemovedElementFreesItsPages(String write, String removal) {
    segment.onWorker();
    call(write);
    assertEquals(Reply.number(1), call(removal));
    assertTrue(segment.pages().storedBytes() < 2_000);
    assertEquals(segment.pages().count(), extent().pageCount());
  }

  @Test
  void keysThatDifferOnlyAtTheirEndKeepTheirOrder() {
    segment.onWorker();
    for (int extra : new int[] {0, -1, 1}) {
      List<byte[]> add = new ArrayList<>(Words.of("zadd", "k", "0"));
      add.add(Arrays.copyOf(LONG, LONG.length + extra));
      assertEquals(Reply.number(1), CommandTable.evaluate(segment, add));
    }
    assertEquals(Reply.number(1), call("zrank k #"));
  }

  @ParameterizedTest
  @CsvSource({"zadd, -ERR value is not a valid float", "sscan, -ERR invalid cursor"})
  void isNoNumber(String command, String refusal) {
    String zeros = "0".repeat(LONG.length);
    assertEquals(refusal, Words.show(segment.onWorker().evaluate(command, "k", zeros, "m")));
  }

  private PageExtent extent() {
    return PageExtent.ofHead(segment.get(Key.of("k")).value());
  }

  private Reply call(String line) {
    return CommandTable.evaluate(
        segment,
        Stream.of(line.split(" ", -1))
            .map(word -> word.equals("#") ? LONG : Words.bytes(word))
            .toList());
  }

  private static byte[] lastBytes(Reply reply) {
    return reply instanceof Reply.Array array
        ? lastBytes(array.items().getLast())
        : ((Reply.Bulk) reply).bytes();
  }
}
