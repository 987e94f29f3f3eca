package io.starling.node.command;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a request where they were received. An argument is copied only when it is asked
 * for as an element of this list.
 */
public final class PackedArguments extends AbstractList<byte[]> implements RandomAccess {
  private static final byte[] NO_BYTES = {};
  private static final char[] NO_BOUNDS = {};

  private byte[] bytes = NO_BYTES;
  private char[] bounds = NO_BOUNDS;
  private int first;
  private int count;
  private byte @Nullable [] @Nullable [] copies;

  /**
   * Makes this the view of another request.
   *
   * @param bounds from index {@code first} on, the offset and length of each argument in {@code
   *     bytes}
   */
  public PackedArguments moveTo(byte[] bytes, char[] bounds, int first, int count) {
    this.bytes = bytes;
    this.bounds = bounds;
    this.first = first;
    this.count = count;
    copies = null;
    return this;
  }

  /** The array in which all arguments lie: read only. */
  public byte[] bytes() {
    return bytes;
  }

  public int offset(int index) {
    return bounds[first + 2 * index];
  }

  public int length(int index) {
    return bounds[first + 2 * index + 1];
  }

  public int totalLength() {
    int total = 0;
    for (int i = 0; i < count; i++) {
      total += bounds[first + 2 * i + 1];
    }
    return total;
  }

  /**
   * Whether {@link #get} was called, so that what was made of the list may depend on an argument.
   */
  public boolean wasRead() {
    return copies != null;
  }

  /** A list of copies that refers to nothing here. */
  public List<byte[]> unpack() {
    byte[][] all = new byte[count][];
    for (int i = 0; i < count; i++) {
      all[i] = copy(i);
    }
    return Arrays.asList(all);
  }

  private byte[] copy(int index) {
    int offset = bounds[first + 2 * index];
    return Arrays.copyOfRange(bytes, offset, offset + bounds[first + 2 * index + 1]);
  }

  @Override
  public byte[] get(int index) {
    if (copies == null) {
      copies = new byte[count][];
    }
    byte[] argument = copies[index];
    if (argument == null) {
      argument = copy(index);
      copies[index] = argument;
    }
    return argument;
  }

  @Override
  public int size() {
    return count;
  }
}
