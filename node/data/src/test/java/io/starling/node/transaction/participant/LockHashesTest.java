package io.starling.node.transaction.participant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.KeyIndex;
import io.starling.storage.entry.Key;
import org.junit.jupiter.api.Test;

class LockHashesTest {
  /** Each is the XOR of the halves of a key's XXH64. Intents store them, so they cannot change. */
  private static final ByteString STORED = ByteString.fromHex("be9e32ae7bc2aaaa");

  @Test
  void keepsItsStoredForm() {
    KeyIndex keys = new KeyIndex();
    keys.add(0, Key.of("a"));
    keys.add(0, Key.of(""));
    assertEquals(STORED, LockHashes.encode(keys));

    LockHashes restored = new LockHashes(STORED);
    assertTrue(restored.covers(Key.of("a")));
    assertTrue(restored.covers(Key.of("")));
    assertFalse(restored.covers(Key.of("b")));
  }
}
