package io.starling.node.command.element;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Pages;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeCollectionsTest {
  private final FakeSegment segment = new FakeSegment(0);

  private void fill(String command, int elements) {
    for (int first = 0; first < elements; first += 1_000) {
      segment.evaluate(
          Stream.concat(
                  Stream.of(command, "k"),
                  IntStream.range(first, first + 1_000).mapToObj(i -> "element" + i))
              .toArray(String[]::new));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rpush,lset k 50000 x",
    "rpush,lpop k",
    "sadd,sadd k x",
    "sadd,spop k",
    "hset,hset k x y"
  })
  void oneChangeTouchesFewPages(String adding, String change) {
    segment.pages().setPageBytes(Pages.PAGE_BYTES);
    fill(adding, 100_000);
    long reads = segment.pages().reads();
    long written = segment.pages().writtenBytes();
    assertFalse(segment.evaluate(change.split(" ", -1)) instanceof Reply.Failure);
    assertTrue(segment.pages().count() > 1_000);
    assertTrue(segment.pages().reads() - reads <= 4);
    assertTrue(segment.pages().writtenBytes() - written <= 4 * Pages.PAGE_BYTES);
  }

  @Test
  void aScanReturnsEveryLastingMemberOnceWhileTheSetChanges() {
    fill("sadd", 1_000);
    List<String> seen = new ArrayList<>();
    String cursor = "0";
    do {
      List<Reply> step =
          ((Reply.Array) segment.evaluate("sscan", "k", cursor, "match", "e*")).items();
      segment.evaluate("srem", "k", "a" + cursor);
      cursor = Words.text(((Reply.Bulk) step.get(0)).bytes());
      ((Reply.Array) step.get(1)).items().forEach(member -> seen.add(Words.show(member)));
      segment.evaluate("sadd", "k", "a" + cursor, "b" + cursor, "c" + cursor);
    } while (!cursor.equals("0"));
    assertEquals(1_000, seen.size());
    assertEquals(1_000, Set.copyOf(seen).size());
  }
}
