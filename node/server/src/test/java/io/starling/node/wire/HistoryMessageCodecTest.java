package io.starling.node.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.history.HistoryMessage;
import io.starling.node.history.HistoryMessage.HistoryReply;
import io.starling.node.history.HistoryMessage.HistoryWanted;
import io.starling.node.history.HistoryMessage.ReadsAnswered;
import io.starling.node.history.ReadCount;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class HistoryMessageCodecTest {
  @Property
  void readsWhatWasAsked(
      @ForAll @IntRange(max = 16_383) int segment,
      @ForAll @LongRange(max = Long.MAX_VALUE) long since) {
    HistoryWanted wanted = new HistoryWanted(segment, since, segment % 1344);
    assertEquals(wanted, HistoryMessageCodec.decode(HistoryMessageCodec.encode(wanted)));
  }

  @Property
  void readsWhatWasTold(@ForAll @IntRange(max = 16_383) int segment, @ForAll byte[] history) {
    byte[] bytes = HistoryMessageCodec.encode(new HistoryReply(segment, history));
    HistoryReply told = (HistoryReply) HistoryMessageCodec.decode(bytes);
    assertEquals(segment, told.segment());
    assertArrayEquals(history, told.history());
  }

  @Property
  void readsAReportOfReads(
      @ForAll @IntRange(max = 16_383) int segment, @ForAll @LongRange(max = 1L << 40) long reads) {
    ReadsAnswered report =
        new ReadsAnswered(
            new TreeMap<>(Map.of(segment, reads)),
            new TreeMap<>(Map.of(segment, new ReadCount(reads, 2 * reads, 3 * reads, 4 * reads))));
    assertEquals(report, HistoryMessageCodec.decode(HistoryMessageCodec.encode(report)));
  }

  @Property
  void refusesANegativeCountOfReads(@ForAll @LongRange(min = Long.MIN_VALUE, max = -1) long reads) {
    byte[] bytes =
        HistoryMessageCodec.encode(
            new ReadsAnswered(new TreeMap<>(Map.of(0, reads)), new TreeMap<>()));
    assertThrows(IllegalArgumentException.class, () -> HistoryMessageCodec.decode(bytes));
  }

  @Property(tries = 1_000)
  void refusesJunkInOneWayOnly(@ForAll byte[] junk) {
    Hostile.decodeOrRefuse(junk, HistoryMessageCodecTest::decode);
  }

  @Property(tries = 1_000)
  void refusesDamageInOneWayOnly(@ForAll byte[] history, @ForAll long seed) {
    byte[] bytes = HistoryMessageCodec.encode(new HistoryReply(7, history));
    Hostile.decodeOrRefuse(Hostile.damaged(bytes, seed), HistoryMessageCodecTest::decode);
  }

  private static HistoryMessage decode(ByteBuffer bytes) {
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    return HistoryMessageCodec.decode(copy);
  }
}
