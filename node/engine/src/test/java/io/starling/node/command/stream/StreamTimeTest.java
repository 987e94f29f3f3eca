package io.starling.node.command.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.Words;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What depends on the clock or on waiting, and so cannot be compared with a running Redis. */
class StreamTimeTest {
  private final FakeSegment segment = new FakeSegment(1_000);

  private String call(String command) {
    return Words.show(segment.evaluate(command.split(" ", -1))).replace("\"", "");
  }

  @Test
  void idsRiseAndIdleTimesStayAtZeroWhenTheClockStepsBack() {
    deliverOne();
    segment.setNow(400);
    assertEquals("1000-1", call("xadd k * f v"));
    assertEquals("[[1000-0, a, :0, :1]]", call("xpending k g - + 1"));
  }

  @Test
  void anEntryCanBeClaimedOnceItHasBeenIdleLongEnough() {
    deliverOne();
    segment.setNow(1_099);
    assertEquals("[]", call("xclaim k g b 100 1000"));
    segment.setNow(1_100);
    assertEquals("[[1000-0, [f, v]]]", call("xclaim k g b 100 1000 idle 7"));
    assertEquals("[[1000-0, b, :7, :2]]", call("xpending k g - + 1"));
    assertEquals(
        "[[name, a, pending, :0, idle, :100, inactive, :100], [name, b, pending, :1, idle, :0, inactive, :0]]",
        call("xinfo consumers k g"));
  }

  @Test
  void aBlockedReadRetriesFromTheIdsOfItsFirstAttempt() {
    deliverOne();
    assertEquals("nil", call("xread block 50 streams k none $ $"));
    Effect.Block block = (Effect.Block) segment.effects().getLast();
    assertEquals(50, block.timeoutMillis());
    assertEquals(List.of(Key.of("k"), Key.of("none")), block.keys());
    call("xadd k * f w");
    assertEquals("[[k, [[1000-1, [f, w]]]]]", call(Words.show(block.retry()).replace("\"", "")));
  }

  @Test
  void anEmptyPollWritesNothing() {
    deliverOne();
    Entry before = segment.get(Key.of("k"));
    segment.setNow(2_000);
    assertEquals("nil", call("xreadgroup group g a block 0 streams k >"));
    assertSame(before, segment.get(Key.of("k")));
  }

  private void deliverOne() {
    call("xgroup create k g $ mkstream");
    call("xadd k * f v");
    call("xreadgroup group g a streams k >");
  }
}
