package io.starling.node.command.string;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.Pages;
import io.starling.node.command.Words;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeStringsTest {
  private final FakeSegment segment = new FakeSegment(0);

  @BeforeEach
  void useRealPages() {
    segment.pages().setPageBytes(Pages.PAGE_BYTES);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "APPEND k x",
        "SETRANGE k 4000000 x",
        "SETBIT k 8000000 1",
        "BITFIELD k INCRBY u8 #70000 1",
        "GETRANGE k 5000000 5000009",
        "GETBIT k 99999",
        "STRLEN k"
      })
  void touchesAFewPagesOfAConvertedString(String command) {
    segment.evaluate("SET", "k", "v".repeat(Entry.VALUE_LENGTH_MAX));
    call("APPEND k x");
    long reads = segment.pages().reads();
    long written = segment.pages().writtenBytes();

    assertFalse(call(command).startsWith("-"));

    assertTrue(segment.pages().reads() - reads <= 6);
    assertTrue(segment.pages().writtenBytes() - written <= 4096);
    assertTrue(segment.header(Key.of(Words.bytes("k"))).valueLength() <= 2048);
  }

  @Test
  void neitherStoresNorScansHoles() {
    call("SETBIT k 4294967295 1");
    call("SETBIT l 7 1");
    assertEquals(":536870912", call("BITOP OR m k l"));
    assertEquals(":2", call("BITCOUNT m"));
    assertEquals(":4294967295", call("BITPOS m 1 1"));
    assertTrue(call("GET m").startsWith("-ERR the reply would have more than"));
    assertTrue(segment.pages().storedBytes() < 10_000);
    assertTrue(segment.work() < 10_000);
  }

  @Test
  void keepsTheExpiryWhenItConverts() {
    call("SET k v EX 50");
    call("SETRANGE k 99999 x");
    call("APPEND k x");
    assertEquals(":50", call("TTL k"));
  }

  @Test
  void emitsAnEventForEachChange() {
    List.of(
            "SETEX k 9 1",
            "SET k 1 KEEPTTL",
            "SETNX k 2",
            "INCR k",
            "GETEX k PERSIST",
            "SETBIT k 0 1",
            "SETBIT k 0 1",
            "GETDEL k",
            "GETDEL k")
        .forEach(this::call);
    assertEquals(
        List.of("set", "expire", "set", "incrby", "persist", "setbit", "del"),
        segment.effects().stream().map(effect -> ((Effect.KeyEvent) effect).name()).toList());
  }

  private String call(String line) {
    return Words.show(segment.evaluate(line.split(" ", -1)));
  }
}
