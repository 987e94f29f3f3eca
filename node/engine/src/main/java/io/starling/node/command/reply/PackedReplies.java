package io.starling.node.command.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.packed.PackedBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Replies encoded in {@link PackedBytes}: a tag, then a number, or a count and that many bytes or
 * replies. Large and rare ones stay objects. Only its {@link ReplyBuffer} adds to it.
 */
final class PackedReplies extends SizedReplies {
  private static final int PACKED_BYTES_MAX = 32 << 10;

  /** A longer string is not worth copying. */
  private static final int PACKED_BULK_BYTES_MAX = 1 << 10;

  private static final int UNPACKABLE = PACKED_BYTES_MAX + 1;
  private static final int COUNTED_BYTES = 1 + Character.BYTES;
  private static final int OBJECT_BYTES = 48;

  /** A type, two line ends, and half of the line that begins a pair. */
  private static final int FRAME_BYTES = 7;

  private static final byte OBJECT = 0;
  private static final byte BULK = 1;
  private static final byte DOUBLE = 2;
  private static final byte STATUS = 3;
  private static final byte NUMBER = 4;
  private static final byte NIL = 5;
  private static final byte NIL_ARRAY = 6;
  private static final byte OK = 7;
  private static final byte ARRAY = 8;

  private final PackedBytes packed = new PackedBytes();
  private final List<Reply> objects = new ArrayList<>();
  private long objectBytes;
  private long wireBytes;

  void append(Reply item) {
    int length =
        item instanceof Reply.Bulk(byte[] bytes) && bytes.length > PACKED_BULK_BYTES_MAX
            ? UNPACKABLE
            : lengthOf(item);
    if (length <= PACKED_BYTES_MAX) {
      write(item, bufferOf(packed.add(length)));
      return;
    }
    bufferOf(packed.add(1 + Integer.BYTES)).put(OBJECT).putInt(objects.size());
    objects.add(item);
    long size = ReplySize.of(item);
    wireBytes += size;
    objectBytes += size + OBJECT_BYTES;
  }

  long heapBytes() {
    return packed.heapBytes() + objectBytes;
  }

  @Override
  long wireBytes() {
    return wireBytes;
  }

  @Override
  public int size() {
    return packed.size();
  }

  @Override
  public Reply get(int index) {
    return read(bufferOf(Objects.checkIndex(index, size())));
  }

  private ByteBuffer bufferOf(int index) {
    return ByteBuffer.wrap(packed.array(index)).position(packed.offset(index));
  }

  private static int lengthOf(Reply item) {
    return switch (item) {
      case Reply.Bulk bulk -> COUNTED_BYTES + Math.min(bulk.bytes().length, UNPACKABLE);
      case Reply.Scalar scalar when scalar.kind() == Reply.Scalar.Kind.DOUBLE ->
          COUNTED_BYTES + scalar.text().length;
      case Reply.Scalar scalar -> scalar.kind() == Reply.Scalar.Kind.NIL_ARRAY ? 1 : UNPACKABLE;
      case Reply.Number number -> 1 + Long.BYTES;
      case Reply.Nil nil -> 1;
      case Reply.Status status ->
          status.equals(Reply.OK) ? 1 : COUNTED_BYTES + status.text().getBytes(UTF_8).length;
      case Reply.Array array -> lengthOf(array.items());
      case Reply.Pairs pairs -> UNPACKABLE;
      case Reply.Aggregate aggregate -> UNPACKABLE;
      case Reply.Failure failure -> UNPACKABLE;
    };
  }

  private static int lengthOf(List<Reply> items) {
    int length = items instanceof SizedReplies ? UNPACKABLE : COUNTED_BYTES;
    for (int i = 0; i < items.size() && length <= PACKED_BYTES_MAX; i++) {
      length += lengthOf(items.get(i));
    }
    return length;
  }

  private void write(Reply item, ByteBuffer out) {
    wireBytes += FRAME_BYTES;
    if (item instanceof Reply.Bulk(byte[] bytes)) {
      write(BULK, bytes, out);
    } else if (item instanceof Reply.Number(long number)) {
      out.put(NUMBER).putLong(number);
      wireBytes += digitsOf(number);
    } else if (item instanceof Reply.Scalar scalar && scalar.kind() == Reply.Scalar.Kind.DOUBLE) {
      write(DOUBLE, scalar.text(), out);
    } else if (item instanceof Reply.Array(List<Reply> items)) {
      out.put(ARRAY).putChar((char) items.size());
      wireBytes += digitsOf(items.size());
      for (int i = 0; i < items.size(); i++) {
        write(items.get(i), out);
      }
    } else if (item instanceof Reply.Status status && !status.equals(Reply.OK)) {
      write(STATUS, status.text().getBytes(UTF_8), out);
    } else {
      out.put(item instanceof Reply.Status ? OK : item instanceof Reply.Nil ? NIL : NIL_ARRAY);
    }
  }

  private void write(byte tag, byte[] bytes, ByteBuffer out) {
    out.put(tag).putChar((char) bytes.length).put(bytes);
    wireBytes += digitsOf(bytes.length) + bytes.length;
  }

  /** At least as many as it has. */
  private static int digitsOf(long number) {
    return 1 + (Long.SIZE - Long.numberOfLeadingZeros(number)) / 3;
  }

  private Reply read(ByteBuffer in) {
    byte tag = in.get();
    return switch (tag) {
      case BULK -> new Reply.Bulk(readBytes(in));
      case DOUBLE -> new Reply.Scalar(Reply.Scalar.Kind.DOUBLE, readBytes(in));
      case STATUS -> new Reply.Status(new String(readBytes(in), UTF_8));
      case NUMBER -> Reply.number(in.getLong());
      case NIL -> Reply.NIL;
      case NIL_ARRAY -> Reply.NIL_ARRAY;
      case OK -> Reply.OK;
      case ARRAY -> readArray(in);
      case OBJECT -> objects.get(in.getInt());
      default -> throw new IllegalStateException("unknown tag of a packed reply: " + tag);
    };
  }

  private Reply readArray(ByteBuffer in) {
    Reply[] items = new Reply[in.getChar()];
    for (int i = 0; i < items.length; i++) {
      items[i] = read(in);
    }
    return new Reply.Array(Arrays.asList(items));
  }

  private static byte[] readBytes(ByteBuffer in) {
    byte[] bytes = new byte[in.getChar()];
    in.get(bytes);
    return bytes;
  }
}
