package io.starling.node.command.reply;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** The items of a large reply. They are made when they are read, and their size is known. */
abstract class SizedReplies extends AbstractList<Reply> implements RandomAccess {
  /** At least their length in either version of RESP, also if they are written as pairs. */
  abstract long wireBytes();

  @Override
  public final List<Reply> reversed() {
    return derive(size(), index -> get(size() - 1 - index));
  }

  /** Arrays of two consecutive items. */
  final List<Reply> inPairs() {
    return derive(size() / 2, index -> Reply.array(get(2 * index), get(2 * index + 1)));
  }

  private SizedReplies derive(int size, IntFunction<Reply> items) {
    long wireBytes = wireBytes();
    return new SizedReplies() {
      @Override
      long wireBytes() {
        return wireBytes;
      }

      @Override
      public Reply get(int index) {
        return items.apply(Objects.checkIndex(index, size));
      }

      @Override
      public int size() {
        return size;
      }
    };
  }
}
