package io.starling.node.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.storage.entry.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NoticeCodecTest {
  private static final List<ChangeNotice> NOTICES =
      Stream.of(ChangeNotice.Kind.values())
          .map(kind -> new ChangeNotice(7, 2, 3, kind, -4, List.of(Key.of(""), Key.of("key"))))
          .toList();

  @Test
  void decodesWhatItEncodes() {
    assertEquals(NOTICES, NoticeCodec.decode(ByteBuffer.wrap(NoticeCodec.encode(NOTICES))));
  }

  @Test
  void refusesACutNoticeAndImpossibleNumbers() {
    byte[] whole = NoticeCodec.encode(NOTICES.subList(0, 1));
    for (int length = 1; length < whole.length; length++) {
      requireRefusal(Arrays.copyOf(whole, length));
    }
    // The segment, the kind, the count and a length.
    for (int offset : new int[] {0, 20, 29, 33}) {
      byte[] damaged = whole.clone();
      damaged[offset] = Byte.MIN_VALUE;
      requireRefusal(damaged);
    }
  }

  private static void requireRefusal(byte[] bytes) {
    assertThrows(IllegalArgumentException.class, () -> NoticeCodec.decode(ByteBuffer.wrap(bytes)));
  }
}
