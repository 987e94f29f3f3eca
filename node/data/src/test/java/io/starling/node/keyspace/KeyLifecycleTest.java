package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.command.Words;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.HeapSegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyLifecycleTest {
  private static final String MANY = " element".repeat(500);

  private final HeapSegmentStore store = new HeapSegmentStore();
  private final StoredSegment segment = new StoredSegment(store);

  private String run(String commands) {
    return segment.run(commands);
  }

  private String eventsOf(String commands) {
    run(commands);
    return segment.view.effects().stream()
        .map(Effect.KeyEvent.class::cast)
        .map(event -> event.name() + " " + event.database() + ":" + event.key())
        .toList()
        .toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEL big",
        "SET big v",
        "RENAME small big",
        "COPY small big REPLACE",
        "EXPIRE big 0",
        "SORT none STORE big",
        "FLUSHDB"
      })
  void endingAPagedValueWritesAFewEntriesAndLeaksNothing(String command) {
    run("SELECT 3; SET elsewhere v; SELECT 0; SET small v; RPUSH big" + MANY);
    run(command);
    assertTrue(segment.view.changes().size() <= 3);
    assertTrue(segment.copy.census().pageCount() > 50);
    segment.assertNoLeak();
    assertEquals(0, segment.copy.census().pageCount());
  }

  @Test
  void deletingAPagedValueNeedsNoNewEntryAndFreesItsMemoryUsage() {
    run("RPUSH big" + MANY);
    long entries = store.entryCount();
    long rest = segment.copy.usedBytes() - Long.parseLong(run("MEMORY USAGE big"));
    run("DEL big");
    assertFalse(segment.view.setsValue());
    assertEquals(entries, store.entryCount());
    assertEquals(rest, segment.copy.usedBytes() - segment.copy.census().garbageBytes());
  }

  @Test
  void aFlushedDatabaseCountsAsGarbageWithTheLatestLengthsOfItsPages() {
    run("SELECT 3; SET elsewhere v; SELECT 0; RPUSH big" + MANY);
    run("LSET big 100 longer-than-before");
    long usage = Long.parseLong(run("MEMORY USAGE big"));
    run("FLUSHDB");
    assertEquals(usage, segment.copy.census().garbageBytes());
  }

  @Test
  void aRefusedCommandStillRemovesTheExpiredKeyThatItSaw() {
    run("RPUSH big" + MANY + "; PEXPIRE big 5");
    segment.nowMillis += 5;
    assertEquals("[expired 0:big]", eventsOf("RENAME big other"));
    segment.assertNoLeak();
    assertEquals(0, segment.copy.census().pageCount());
  }

  @Test
  void aFlushIsAFloorOnlyIfNoDatabaseKeepsAKey() {
    run("SET a 1; SELECT 1; SET b 1");
    run("FLUSHDB");
    assertEquals(1, segment.copy.keyCount());
    assertEquals("[c]", run("FLUSHALL; SET c 1; KEYS *"));
    assertFalse(segment.view.changes().isFloor());
    run("FLUSHDB");
    assertEquals(0, store.entryCount());
  }

  @Test
  void aReopenedCopyKnowsItsDatabasesAndItsGarbage() {
    run("SET a 1; RPUSH big" + MANY + "; DEL big; SWAPDB 0 7");
    StoredSegment reopened = new StoredSegment(store);
    assertEquals("1", reopened.run("SELECT 7; GET a"));
    assertTrue(reopened.copy.census().hasGarbage());
  }

  @Test
  void theLongestKeyWorksInEveryDatabase() {
    String key = "k".repeat(Key.LENGTH_MAX);
    run("SELECT 15; SET " + key + " v");
    assertEquals(key, run("RANDOMKEY"));
    assertTrue(run("RENAME " + key + " x" + key).startsWith("ERR key is 65537 bytes"));
  }

  @Test
  void levelOneStoresReservedKeysAsTheyAreAndNamesThem() {
    segment.level = FeatureLevel.STRINGS;
    for (Key key : List.of(StoredKeys.DATABASES, StoredKeys.head(5, Key.of("k")))) {
      String name = Words.text(key.bytes());
      run("SET " + name + " v");
      assertEquals(Optional.of(key), segment.copy.findReservedKey());
      assertEquals("[" + name + "]", run("KEYS *"));
      assertEquals("1", run("DBSIZE"));
      assertEquals("1", run("DEL " + name));
      assertEquals(0, segment.copy.census().reservedKeyCount());
    }
  }

  @Test
  void aScanMergesStoredAndUnwrittenKeysOfOneType() {
    run("RPUSH big" + MANY);
    IntStream.range(0, 60).forEach(i -> run("SET " + i + " v"));
    CommandView view = segment.newView();
    IntStream.range(0, 20).forEach(i -> view.delete(Key.of("" + i)));
    IntStream.range(40, 200).forEach(i -> view.set(Key.of("" + i), new byte[1], 0));
    List<Integer> found = new ArrayList<>();
    long cursor = 0;
    do {
      SegmentView.ScanStep step = view.scan(cursor, 3, (key, type) -> type == ValueType.STRING);
      assertTrue(step.keys().size() <= 6);
      step.keys().forEach(key -> found.add(Integer.valueOf(key.toString())));
      cursor = step.nextCursor();
    } while (cursor != 0);
    assertEquals(IntStream.range(20, 200).boxed().toList(), found.stream().sorted().toList());
  }

  @Test
  void savepointsNest() {
    Key key = Key.of("k");
    CommandView view = segment.newView();
    view.set(key, new byte[1], 0);
    int outer = view.savepoint();
    for (int length = 2; length < 9; length++) {
      int inner = view.savepoint();
      assertEquals(outer + 1, inner);
      view.set(key, new byte[length], 0);
      view.release(inner);
    }
    int last = view.savepoint();
    view.flushAll();
    view.rollBackTo(last);
    assertEquals(8, view.get(key).value().length);
    view.rollBackTo(outer);
    view.finish();
    assertEquals(1, view.get(key).value().length);
    assertEquals(0, view.replacedDatabases());
  }

  @Test
  void eventsAndChangesNameClientKeys() {
    assertEquals("[keymiss 2:a, new 2:a, set 2:a]", eventsOf("SELECT 2; GET a; SET a 1"));
    assertEquals("[new 2:b, rename_from 2:a, rename_to 2:b]", eventsOf("RENAME a b"));
    assertEquals("[expire 2:b, persist 2:b, del 2:b]", eventsOf("EXPIRE b 9; PERSIST b; DEL b c"));
    run("RPUSH big" + MANY + "; MOVE big 4");
    List<String> changed = new ArrayList<>();
    segment.view.forEachChangedKey(
        (database, key, removed) -> changed.add((removed ? "-" : "+") + database + key));
    assertEquals(List.of("-2big", "+4big"), changed);
  }

  @Test
  void belowLevelThreeAHugeMsetIsAcceptedAloneButNotInATransaction() {
    segment.level = FeatureLevel.DATA_TYPES;
    String mset =
        "MSET"
            + IntStream.range(0, 120_000)
                .mapToObj(i -> " " + i + " v")
                .collect(Collectors.joining());
    assertThrows(LimitExceededException.class, () -> run("PING; " + mset));
    assertEquals("OK", run(mset));
  }

  @Test
  void theWriteLimitCountsTheOverheadOfEntries() {
    segment.level = FeatureLevel.DATA_TYPES;
    CommandView view = segment.newView();
    view.begin(CommandTable.find(Words.bytes("copy")));
    byte[] page = new byte[1024 - StoredKeys.page(1, 1).length() - 32];
    IntStream.rangeClosed(1, 12 << 10).forEach(number -> view.pages().write(1, number, page));
    assertThrows(LimitExceededException.class, () -> view.pages().delete(2, 1));
  }

  @Test
  void aMillionElementsCanBeReadInRangesAndTheirKeyIsFoundAmongThePages() {
    segment.level = FeatureLevel.DATA_TYPES;
    segment.pageBytes = Pages.PAGE_BYTES;
    IntStream.range(0, 50).forEach(i -> run("RPUSH big" + " abc".repeat(20_000)));
    Reply half = segment.evaluate(List.of(Words.of("LRANGE", "big", "500000", "-1"))).getFirst();
    assertEquals(500_000, ((Reply.Array) half).items().size());
    assertTrue(run("LRANGE big 0 -1").contains("ERR"));
    assertEquals("big", run("RANDOMKEY"));
    assertEquals("[0, [big]]", run("SCAN 0"));
    assertTrue(estimate("LRANGE", "big", "0", "-1") >= 3_000_000);
    assertTrue(estimate("LRANGE", "big", "-100", "-1") < 2_000);
  }

  @Test
  void belowLevelThreeOnlyLongCommandsOnCollectionsHaveADeadline() {
    segment.level = FeatureLevel.DATA_TYPES;
    segment.late = true;
    assertEquals("1", run("RPUSH list a"));
    assertEquals("OK", run("SET string " + "x".repeat(4 << 20)));
    assertThrows(LimitExceededException.class, () -> run("RPUSH list" + " a".repeat(20_000)));
  }

  @Test
  void aWriteThatReturnsAValueIsEstimatedLikeARead() {
    segment.pageBytes = Pages.PAGE_BYTES;
    run("SETRANGE string 1000000 x; ZADD sorted 1 " + "x".repeat(100_000));

    assertEquals(1_000_001, estimate("SET", "string", "new", "GET"));
    assertEquals(0, estimate("SET", "string", "new"));
    assertTrue(estimate("BZPOPMIN", "sorted", "0") >= 100_000);
    assertTrue(estimate("BZPOPMAX", "sorted", "0") >= 100_000);
  }

  private long estimate(String... words) {
    return ReplyEstimate.bytes(
        segment.newView(), CommandTable.forSegment(Words.of(words)), Words.of(words));
  }

  @Test
  void sortRefusesPatternsThatLeaveTheSegment() {
    segment.segments = 256;
    segment.number = new SegmentLayout(256).segmentOfKey(new byte[] {'a'});
    run("RPUSH {a}l 1 2; MSET {a}1 9 {a}2 3");
    assertEquals("[2, 1]", run("SORT {a}l BY {a}*"));
    assertEquals(
        ErrorCode.CROSSSLOT,
        assertThrows(LimitExceededException.class, () -> run("SORT {a}l GET {b}*")).code());
  }

  @Test
  void objectDescribesTheStorage() {
    run("SET s 1; RPUSH small a; RPUSH big" + MANY);
    assertEquals(
        List.of("raw", "packed", "paged", "nil"),
        Stream.of("s", "small", "big", "none").map(key -> run("OBJECT ENCODING " + key)).toList());
    assertTrue(run("OBJECT IDLETIME s").startsWith("ERR accesses are tracked only"));
  }

  @Test
  void aLostFileCounterReusesNoIdAndKeepsTheGarbage() {
    run("RPUSH old" + MANY + "; RPUSH gone" + MANY + "; DEL gone");
    segment.copy.forgetDamaged(List.of(StoredKeys.LAST_FILE));
    run("RPUSH new" + " another".repeat(500));
    segment.assertNoLeak();
    assertEquals("element", run("LINDEX old 250"));
  }
}
