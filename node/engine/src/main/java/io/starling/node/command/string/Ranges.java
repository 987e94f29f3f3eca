package io.starling.node.command.string;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** Commands that read or change a part of a value. A missing key is an empty value to them. */
final class Ranges {
  private static final byte[] EMPTY = new byte[0];

  private Ranges() {}

  static Reply append(SegmentView view, List<byte[]> arguments) {
    StringValue value = StringValue.open(view, Key.of(arguments.get(1)));
    value.write(value.length(), arguments.get(2));
    value.save("append");
    return Reply.number(value.length());
  }

  static Reply setrange(SegmentView view, List<byte[]> arguments) {
    long offset = Integers.parse(arguments.get(2));
    byte[] part = arguments.get(3);
    if (offset < 0) {
      throw new RefusedException("offset is out of range");
    }
    StringValue value = StringValue.open(view, Key.of(arguments.get(1)));
    if (part.length > 0) {
      value.write(offset, part);
      value.save("setrange");
    }
    return Reply.number(value.length());
  }

  static Reply getrange(SegmentView view, List<byte[]> arguments) {
    long start = Integers.parse(arguments.get(2));
    long end = Integers.parse(arguments.get(3));
    StringValue value = StringValue.lookUpRanges(view, Key.of(arguments.get(1)));
    if (start < 0 && end < 0 && start > end) {
      return new Reply.Bulk(EMPTY);
    }
    long from = fromFront(start, value.length());
    long to = Math.min(fromFront(end, value.length()), value.length() - 1L);
    boolean whole = from == 0 && to == value.length() - 1L;
    return new Reply.Bulk(
        whole ? value.bytes() : from > to ? EMPTY : value.read((int) from, (int) (to - from + 1)));
  }

  /** A position as an index; a negative one counts from the end, and stops at the first byte. */
  private static long fromFront(long position, int length) {
    return position < 0 ? Math.max(0, position + length) : position;
  }
}
