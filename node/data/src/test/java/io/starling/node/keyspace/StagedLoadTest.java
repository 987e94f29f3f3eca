package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.rdb.PartCodec;
import io.starling.node.rdb.RdbOutput;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamState;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.segment.HeapSegmentStore;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StagedLoadTest {
  private static final List<ValuePart> LIST =
      Stream.<ValuePart>concat(
              Stream.of(new Start(ValueType.LIST, 200)),
              IntStream.range(0, 200).mapToObj(i -> new Element(Words.bytes("" + i))))
          .toList();

  private final StoredSegment segment = new StoredSegment(new HeapSegmentStore());

  @Test
  void piecesThatAreRepeatedRecutAndReorderedApplyOnceAndShowAtTheEnd() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      segment.run("set k old");
      for (String reply = ""; !reply.equals("[1, 0, 0]"); ) {
        assertEquals("old", segment.run("get k"), "seed " + seed);
        assertEquals("[k]", segment.run("keys *"));
        assertEquals("1", segment.run("dbsize"));
        int from = 20 * random.nextInt(10);
        reply = piece("replace", from, Math.min(LIST.size(), from + random.nextInt(2, 80)));
      }
      assertEquals("0", segment.run("lpop k"));
      assertEquals("[1, 0, 0]", piece("replace", 0, LIST.size()));
      assertEquals(
          IntStream.range(1, 200).boxed().toList().toString(),
          segment.run("lrange k 0 -1"),
          "seed " + seed);
      segment.run("loadend k id");
      segment.assertNoLeak();
      assertEquals(1, heads().size());
    }
  }

  @Test
  void anAbandonedValueExpiresWithItsPages() {
    piece("keep", 0, 100);
    assertTrue(segment.copy.census().pageCount() > 0);
    segment.nowMillis += Duration.ofMinutes(10).toMillis() + 1;
    CommandView sweep = segment.newView();
    heads().forEach(sweep.maintenance()::expire);
    segment.queue.add(sweep.changes());
    segment.assertNoLeak();
    assertEquals(List.of(), heads());
    assertEquals(List.of(), sweep.effects());
    assertTrue(piece("keep", 100, LIST.size()).contains("pieces of the value are missing"));
  }

  @Test
  void theSweepOfAFlushedDatabaseSparesAStagedValue() {
    piece("keep", 0, 100);
    segment.run("set a 1; select 1; set b 1; flushdb; set c 1; select 0");
    segment.assertNoLeak();
    assertEquals("[1, 0, 0]", piece("keep", 100, LIST.size()));
    assertEquals("[c]", segment.run("select 1; keys *"));
  }

  @Test
  void aKeyThatAClientWritesMeanwhileIsKept() {
    piece("keep", 0, 100);
    segment.run("set k mine");
    assertEquals("[0, 1, 0]", piece("keep", 100, LIST.size()));
    assertEquals("mine", segment.run("get k"));
    segment.assertNoLeak();
    assertEquals(0, segment.copy.census().pageCount());
  }

  @Test
  void aShortStringReplacesAPagedValueAndItsExpiry() {
    call("loadkeys", "keep", "k", payload(LIST));
    segment.run("expire k 100");
    String string =
        payload(
            List.of(
                new Start(ValueType.STRING, 1), new ValuePart.StringRange(0, Words.bytes("v"))));
    assertEquals("[0, 1, 0]", call("loadkeys", "keep", "k", string));
    assertEquals("[1, 0, 0]", call("loadkeys", "replace", "k", string));
    assertEquals("v", segment.run("get k"));
    assertEquals("-1", segment.run("ttl k"));
    segment.assertNoLeak();
  }

  @Test
  void aBadValueRefusesItsWholeBatch() {
    byte[] name = {'a'};
    ItemId low = new ItemId(1, 1);
    Start stream = new Start(ValueType.STREAM, 1);
    for (List<ValuePart> bad :
        List.<List<ValuePart>>of(
            List.of(),
            LIST.subList(0, 1),
            LIST.subList(1, 3),
            List.of(new Start(ValueType.SYSTEM, 1), new Element(name)),
            List.of(new Start(ValueType.ZSET, 1), new Scored(name, Double.NaN)),
            List.of(stream, new StreamItem(low, List.of(name))),
            List.of(
                stream,
                new StreamItem(new ItemId(2, 2), List.of(name, name)),
                new StreamState(low, low, 1, 0)),
            List.of(stream, new Group(name, low, 0, 1, 0), new Delivery(name, low, 1, 1)))) {
      assertTrue(
          call("loadkeys", "keep", "good", payload(LIST), "bad", payload(bad))
              .contains("Bad data format"),
          bad::toString);
      assertEquals(List.of(), heads());
    }
  }

  private String piece(String existing, int from, int to) {
    return call(
        "loadpiece",
        "k",
        "id",
        existing,
        "" + from,
        to == LIST.size() ? "last" : "more",
        payload(LIST.subList(from, to)));
  }

  private String call(String... words) {
    Reply reply = segment.evaluate(List.of(Words.of(words))).getFirst();
    segment.applyAll();
    return StoredSegment.show(StoredSegment.wire(reply));
  }

  private static String payload(List<ValuePart> parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbOutput out = new RdbOutput(bytes);
    out.number(EntryHeader.NEVER);
    parts.forEach(part -> PartCodec.write(part, out));
    return Words.text(bytes.toByteArray());
  }

  private List<Key> heads() {
    List<Key> heads = new ArrayList<>();
    segment.copy.scanLeaves(
        0,
        ScanOrder.LEAF_COUNT,
        (leaf, key, header, value) -> {
          if (header.isHead()) {
            heads.add(key);
          }
        });
    return heads;
  }
}
