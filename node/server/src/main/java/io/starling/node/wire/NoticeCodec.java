package io.starling.node.wire;

import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.ChangeNotice.Kind;
import io.starling.storage.entry.Key;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A batch of {@link ChangeNotice}s on the wire. There is one for every write and subscriber, so
 * they are written without Protobuf's objects. Each is, big-endian:
 *
 * <pre>
 * segment (4) | epoch (8) | sequence (8) | kind (1) | tracker (8) | count (4) | count * (length (4) | key)
 * </pre>
 */
public final class NoticeCodec {
  private static final int FIXED_BYTES = 33;

  /** By their codes. */
  private static final List<Kind> KINDS =
      List.of(Kind.CHANGED, Kind.READ, Kind.FLUSHED, Kind.INTERRUPTED);

  private NoticeCodec() {}

  public static int length(ChangeNotice notice) {
    int length = FIXED_BYTES;
    for (int i = 0; i < notice.keys().size(); i++) {
      length += Integer.BYTES + notice.keys().get(i).length();
    }
    return length;
  }

  public static byte[] encode(List<ChangeNotice> notices) {
    int length = 0;
    for (ChangeNotice notice : notices) {
      length += length(notice);
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (ChangeNotice notice : notices) {
      out.putInt(notice.segment()).putLong(notice.epoch()).putLong(notice.sequence());
      out.put((byte) KINDS.indexOf(notice.kind()))
          .putLong(notice.tracker())
          .putInt(notice.keys().size());
      for (Key key : notice.keys()) {
        out.putInt(key.length()).put(key.bytes());
      }
    }
    return out.array();
  }

  /**
   * @throws IllegalArgumentException if the bytes are malformed
   */
  public static List<ChangeNotice> decode(ByteBuffer in) {
    List<ChangeNotice> notices = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        notices.add(
            new ChangeNotice(
                WriteCodec.segment(in.getInt()),
                in.getLong(),
                in.getLong(),
                KINDS.get(in.get()),
                in.getLong(),
                keys(in)));
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException malformed) {
      throw new IllegalArgumentException("malformed change notices", malformed);
    }
    return notices;
  }

  private static List<Key> keys(ByteBuffer in) {
    Key[] keys = new Key[Objects.checkIndex(in.getInt(), in.remaining() / Integer.BYTES + 1)];
    for (int i = 0; i < keys.length; i++) {
      byte[] key = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
      in.get(key);
      keys[i] = Key.of(key);
    }
    return List.of(keys);
  }
}
