package io.starling.node.command.stream.value;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.paged.Varints;
import io.starling.storage.entry.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored form of an entry: a byte that says what it has, then elements. An element starts with
 * a varint: an odd one holds a decimal number, an even one the length of the bytes that follow.
 */
final class EntryCodec {
  private static final byte NAMES_AND_VALUES = 0;
  private static final byte NAMES = 1;
  private static final byte VALUES = 2;
  private static final int DIGITS_MAX = 18;

  private EntryCodec() {}

  static byte[] namesAndValues(SegmentView view, List<byte[]> fields) {
    return encode(view, NAMES_AND_VALUES, fields);
  }

  static byte[] names(SegmentView view, List<byte[]> fields) {
    return encode(view, NAMES, fields);
  }

  static byte[] values(SegmentView view, List<byte[]> fields) {
    return encode(view, VALUES, fields);
  }

  static boolean lacksNames(byte[] stored) {
    return stored[0] == VALUES;
  }

  private static byte[] encode(SegmentView view, byte content, List<byte[]> fields) {
    int first = content == VALUES ? 1 : 0;
    int step = content == NAMES_AND_VALUES ? 1 : 2;
    long length = 1;
    for (int i = first; i < fields.size(); i += step) {
      long tag = tagOf(fields.get(i));
      length += Varints.length(tag) + (isNumber(tag) ? 0 : fields.get(i).length);
    }
    if (length > HeldBytes.STEP) {
      checkLength(view, length);
    }
    ByteBuffer out = ByteBuffer.allocate((int) length).put(content);
    for (int i = first; i < fields.size(); i += step) {
      long tag = tagOf(fields.get(i));
      Varints.put(out, tag);
      if (!isNumber(tag)) {
        out.put(fields.get(i));
      }
    }
    return out.array();
  }

  private static void checkLength(SegmentView view, long length) {
    if (length
        > Math.max(Entry.VALUE_LENGTH_MAX, view.services().limits().valueBytesMax())
            + (long) HeldBytes.STEP) {
      view.checkValue(length);
    }
    HeldBytes.checkRoom(view, length);
  }

  /** The elements, each preceded by its name if {@code names} has any. */
  static List<byte[]> decode(byte[] stored, List<byte[]> names) {
    List<byte[]> elements = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(stored).position(1);
    while (in.hasRemaining()) {
      if (!names.isEmpty()) {
        elements.add(names.get(elements.size() / 2));
      }
      long tag = Varints.get(in);
      if (isNumber(tag)) {
        elements.add(Integers.format(tag >>> 1));
      } else {
        byte[] element = new byte[(int) (tag >>> 1)];
        in.get(element);
        elements.add(element);
      }
    }
    return elements;
  }

  private static boolean isNumber(long tag) {
    return (tag & 1) != 0;
  }

  private static long tagOf(byte[] element) {
    boolean numeric =
        element.length > 0
            && element.length <= DIGITS_MAX
            && (element[0] != '0' || element.length == 1);
    long number = 0;
    for (int i = 0; numeric && i < element.length; i++) {
      numeric = element[i] >= '0' && element[i] <= '9';
      number = number * 10 + (element[i] - '0');
    }
    return numeric ? 2 * number + 1 : 2L * element.length;
  }
}
