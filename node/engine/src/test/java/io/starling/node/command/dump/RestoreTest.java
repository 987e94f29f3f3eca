package io.starling.node.command.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.rdb.DumpPayload;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreTest {
  private static final List<byte[]> BODIES = bodies();

  /** Dumped by Redis 8.8.0, after consumer c has read two entries and released the first. */
  @Test
  void takesAStreamOfRedis8WithAReleasedEntry() {
    byte[] payload =
        HexFormat.of()
            .parseHex(
                "1b01100000000000000001000000000000000128280000000f000201000101018166020001020100"
                    + "01000181760204010201010100018177020401ff0202010101000002010167020102020000000000"
                    + "000001000000000000000100000000000000000100000000000000020000000000000001586f08cb"
                    + "a201000001010163586f08cba2010000586f08cba201000001000000000000000200000000000000"
                    + "010100000000000000010000000000000001406440640000000e001c16c557a10821d1");
    FakeSegment target = new FakeSegment(1_000_000);
    assertEquals(
        Reply.OK,
        CommandTable.evaluate(
            target, List.of(Words.bytes("restore"), Words.bytes("s"), Words.bytes("0"), payload)));
    assertEquals(
        "[\"0-0\", [\"1-1\"], []]",
        Words.show(target.evaluate("xautoclaim", "s", "g", "other", "60000", "0", "justid")));
    assertEquals(
        "[:2, \"1-1\", \"2-1\", [[\"c\", \"1\"], [\"other\", \"1\"]]]",
        Words.show(target.evaluate("xpending", "s", "g")));
  }

  @Test
  void readsOlderAndNewerEncodings() {
    for (Samples.Encoded sample : Samples.ENCODED) {
      FakeSegment segment = new FakeSegment(1);
      assertEquals(Reply.OK, restore(segment, Samples.hex(sample.body())), sample.body());
      assertEquals(
          sample.reply(),
          Words.show(CommandTable.evaluate(segment, Words.parse(sample.read()))).replace("\"", ""));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "07 00, a module value",
    "16 01 05 0166 0176, field expiry",
    "18 0100000000000000 01 05 0166 0176, field expiry",
    "63, type 99",
    "01 00, is empty",
    "02 02 0161 0161, twice",
    "05 01 0161 000000000000f87f, not a number",
    "00 0161 00, after the end",
    "01 817fffffffffffffff, ends early",
    "00 807fffffff, ends early",
    "01 01 c3 01 8000800001 00, value is 8388609 bytes",
    "00 c3 01 807fffffff 00, a string needs",
    "00 c3 02 03 2000, before its start",
    "0f 00 00 0500 01 0167 0500 01 00000000000000010000000000000000 0000000000000000 01 00, do not match"
  })
  void namesWhatItRefuses(String body, String reason) {
    String reply = Words.show(restore(new FakeSegment(1), Samples.hex(body)));
    assertTrue(reply.startsWith("-ERR") && reply.contains(reason), reply);
  }

  @ParameterizedTest
  @CsvSource({"8000004009 09400000, 00ffff", "8000004008 08400000, 7fff"})
  void readsTheBackLinksOfRedisAndOfValkey(String sizes, String link) {
    FakeSegment segment = new FakeSegment(1);
    assertEquals(
        Reply.OK,
        restore(
            segment,
            Samples.hex("14" + sizes + "0100 f0fa3f0000" + "61".repeat(16_378) + link + "ff")));
    assertEquals(Reply.number(1), segment.evaluate("sismember", "k", "a".repeat(16_378)));
  }

  @Test
  void emitsOnlyItsOwnEvent() {
    FakeSegment segment = new FakeSegment(1);
    CommandTable.evaluate(segment, Samples.restore("k", Samples.dump(Samples.filled(4), "stream")));
    assertEquals(
        List.of(new Effect.KeyEvent(EventClass.GENERIC, "restore", 0, Key.of(Words.bytes("k")))),
        segment.effects());
  }

  /** The checksum is made after the mutation, so that the parsers see it. */
  @Property(tries = 20_000)
  void aMutatedPayloadChangesNothingOrGivesASoundValue(@ForAll Random random) {
    byte[] body = BODIES.get(random.nextInt(BODIES.size()));
    body =
        Arrays.copyOf(
            body, random.nextInt(8) == 0 ? 1 + random.nextInt(body.length + 4) : body.length);
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      int at = random.nextInt(body.length);
      body[at] =
          (byte) (random.nextBoolean() ? random.nextInt() : body[at] + random.nextInt(-2, 3));
    }
    FakeSegment segment = new FakeSegment(1);
    segment.evaluate("set", "k", "old");
    Reply reply = restore(segment, body);
    assertTrue(segment.work() < 20_000);
    if (reply instanceof Reply.Failure) {
      assertEquals("\"old\"", Words.show(segment.evaluate("get", "k")));
      assertEquals(0, segment.pages().count());
    } else {
      byte[] dump = Samples.dump(segment, "k");
      assertEquals(Reply.OK, CommandTable.evaluate(segment, Samples.restore("copy", dump)));
      assertArrayEquals(dump, Samples.dump(segment, "copy"));
    }
  }

  private static Reply restore(FakeSegment segment, byte[] body) {
    return CommandTable.evaluate(segment, Samples.restore("k", Samples.payload(body)));
  }

  private static List<byte[]> bodies() {
    FakeSegment segment = Samples.filled(5);
    return Stream.concat(
            Samples.ENCODED.stream().map(sample -> Samples.hex(sample.body())),
            Samples.READS.keySet().stream()
                .map(key -> DumpPayload.open(Samples.dump(segment, key), units -> {}))
                .map(in -> in.bytes(in.remaining())))
        .toList();
  }
}
