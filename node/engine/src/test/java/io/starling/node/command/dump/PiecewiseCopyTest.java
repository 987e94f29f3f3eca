package io.starling.node.command.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PiecewiseCopyTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 500})
  void aDetachedValueCanBeLoadedInPieces(int partsPerPiece) {
    FakeSegment source = Samples.filled(600);
    Samples.READS.keySet().forEach(key -> assertCopies(source, key, partsPerPiece));
  }

  @Test
  void aValueThatIsReopenedOnTheWayStaysInOrder() {
    FakeSegment source = new FakeSegment(1);
    for (int i = 0; i < 100; i++) {
      source.evaluate("rpush", "k", i + "x".repeat(30_000));
    }
    FakeSegment target = assertCopies(source, "k", 7);
    assertEquals(
        Words.show(source.evaluate("lrange", "k", "0", "-1")),
        Words.show(target.evaluate("lrange", "k", "0", "-1")));
  }

  @Test
  void aStringAboveTheSizeOfAnEntryIsRestoredIntoPages() {
    FakeSegment segment = new FakeSegment(1);
    segment.evaluate("setrange", "k", "9000000", "end");
    assertEquals(
        Reply.OK,
        CommandTable.evaluate(segment, Samples.restore("copy", Samples.dump(segment, "k"))));
    assertEquals("\"\\x00end\"", Words.show(segment.evaluate("getrange", "copy", "8999999", "-1")));
  }

  private static FakeSegment assertCopies(FakeSegment source, String name, int partsPerPiece) {
    Key key = Key.of(Words.bytes(name));
    List<ValuePart> parts = new ArrayList<>();
    StoredValues.visit(source.get(key), source.pages(), parts::add);
    FakeSegment target = new FakeSegment(1);
    for (int at = 0; at < parts.size(); at += partsPerPiece) {
      ValueLoader loader = new ValueLoader(target, key);
      parts.subList(at, Math.min(parts.size(), at + partsPerPiece)).forEach(loader);
      assertTrue(loader.save(EntryHeader.NEVER));
    }
    assertArrayEquals(Samples.dump(source, name), Samples.dump(target, name), name);
    return target;
  }
}
