package io.starling.node.command.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Pages;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamCostTest {
  private static final int SIZE = 30_000;
  private static final String FIELD = "a-field-name-of-some-length";
  private static final FakeSegment LARGE = withPendingEntries();

  private static FakeSegment filled(int size) {
    FakeSegment segment = new FakeSegment(0);
    segment.pages().setPageBytes(Pages.PAGE_BYTES);
    StreamValue stream = StreamValue.openOrEmpty(segment, Key.of("k"));
    for (int i = 1; i <= size; i++) {
      stream.append(new StreamEntry(new StreamId(i, 0), Words.of(FIELD, "value")));
    }
    stream.save();
    return segment;
  }

  private static FakeSegment withPendingEntries() {
    FakeSegment segment = filled(SIZE);
    segment.evaluate("xgroup", "create", "k", "g", "0");
    segment.evaluate("xreadgroup", "group", "g", "busy", "count", "25000", "streams", "k", ">");
    segment.evaluate("xreadgroup", "group", "g", "c", "count", "1", "streams", "k", ">");
    return segment;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "xadd k maxlen 30000 * f v",
        "xtrim k minid ~ 150",
        "xdel k 15000",
        "xrevrange k 15000 - count 2",
        "xreadgroup group g c count 1 streams k >",
        "xreadgroup group g c streams k 0",
        "xack k g 15000",
        "xclaim k g c 0 15000",
        "xautoclaim k g c 0 15000 count 1",
        "xpending k g",
        "xpending k g - + 10 c",
        "xinfo groups k",
        "xgroup delconsumer k g c"
      })
  void aCommandOnFewEntriesTouchesFewPages(String command) {
    int savepoint = LARGE.savepoint();
    long reads = LARGE.pages().reads();
    long written = LARGE.pages().writtenBytes();
    Reply reply = LARGE.evaluate(command.split(" ", -1));
    LARGE.rollBackTo(savepoint);
    assertFalse(
        reply instanceof Reply.Failure
            || List.of(Reply.NIL_ARRAY, Reply.EMPTY_ARRAY, Reply.number(0)).contains(reply));
    assertTrue(LARGE.pages().count() > 1_000);
    assertTrue(LARGE.pages().reads() - reads <= 16);
    assertTrue(LARGE.pages().writtenBytes() - written <= 8 * Pages.PAGE_BYTES);
  }

  @Test
  void fieldNamesAreNotRepeated() {
    assertTrue(filled(1_000).pages().storedBytes() < 1_000L * FIELD.length());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 150})
  void trimmingNearlyAllCostsWhatIsKept(int kept) {
    FakeSegment segment = filled(SIZE);
    segment.evaluate("pexpire", "k", "500");
    segment.evaluate("xgroup", "create", "k", "g", "0");
    segment.evaluate("xreadgroup", "group", "g", "c", "count", "3", "streams", "k", ">");
    String pending = Words.show(segment.evaluate("xpending", "k", "g"));
    String newest = Words.show(segment.evaluate("xrange", "k", "" + (SIZE - kept + 1), "+"));
    long work = segment.work();

    assertEquals(Reply.number(SIZE - kept), segment.evaluate("xtrim", "k", "maxlen", "" + kept));

    assertTrue(segment.work() - work < 2_000);
    assertEquals(newest, Words.show(segment.evaluate("xrange", "k", "-", "+")));
    assertEquals(pending, Words.show(segment.evaluate("xpending", "k", "g")));
    assertEquals(Reply.number(500), segment.evaluate("pttl", "k"));
    assertEquals(
        Words.show(Reply.Bulk.of(SIZE + "-1")),
        Words.show(segment.evaluate("xadd", "k", "*", "f", "v")));
  }

  @Test
  void laterWritesFreeWhatALargeGroupLeaves() {
    FakeSegment segment = withPendingEntries();
    long withoutGroup = filled(SIZE).pages().count();

    assertEquals(Reply.number(1), segment.evaluate("xgroup", "destroy", "k", "g"));

    assertTrue(segment.pages().count() > withoutGroup + 100);
    assertEquals(Reply.EMPTY_ARRAY, segment.evaluate("xinfo", "groups", "k"));
    segment.evaluate("xgroup", "create", "k", "g", "0");
    assertEquals(Reply.number(0), segment.evaluate("xack", "k", "g", "24000"));
    segment.evaluate("xreadgroup", "group", "g", "c", "count", "1", "streams", "k", ">");
    for (int i = 0; i < 500; i++) {
      segment.evaluate("xsetid", "k", "" + SIZE);
    }
    // The list of free pages remains.
    assertTrue(segment.pages().count() < withoutGroup + 60);
    assertEquals(Reply.number(1), segment.evaluate("xack", "k", "g", "1"));
  }
}
