package io.starling.node.resp;

import io.starling.node.command.packed.PackedBytes;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a request or a transaction. Beyond the first ones, short arguments share a few
 * large arrays and are copied when they are read, so millions of them do not slow the garbage
 * collector. Other threads may read it once it is complete.
 */
public final class ArgumentList extends AbstractList<byte[]> implements RandomAccess {
  static final int UNPACKED_MAX = 1 << 15;
  private static final int PACKED_LENGTH_MAX = 1 << 10;

  private final List<byte[]> arrays = new ArrayList<>();
  private @Nullable Packed packed;
  private int size;
  private int longest;

  /**
   * @param references marks the strings that are indexes into {@link #arrays}
   */
  private record Packed(PackedBytes strings, BitSet references) {}

  /** The memory that an argument takes at an index. */
  public static long bytesOf(int index, long length) {
    boolean shares = index >= UNPACKED_MAX && length <= PACKED_LENGTH_MAX;
    return length + (shares ? Long.BYTES : RequestLimits.ARGUMENT_OVERHEAD_BYTES);
  }

  /** The length of the longest of any arguments. */
  public static int longestOf(List<byte[]> arguments) {
    if (arguments instanceof ArgumentList list) {
      return list.longest;
    }
    int longest = 0;
    for (int i = 0; i < arguments.size(); i++) {
      longest = Math.max(longest, arguments.get(i).length);
    }
    return longest;
  }

  @Override
  public boolean add(byte[] argument) {
    longest = Math.max(longest, argument.length);
    if (size++ == UNPACKED_MAX) {
      packed = new Packed(new PackedBytes(), new BitSet());
    }
    if (packed == null) {
      arrays.add(argument);
    } else if (argument.length <= PACKED_LENGTH_MAX) {
      append(packed.strings(), argument);
    } else {
      packed.references().set(packed.strings().size());
      append(packed.strings(), ByteBuffer.allocate(Integer.BYTES).putInt(arrays.size()).array());
      arrays.add(argument);
    }
    return true;
  }

  private static void append(PackedBytes strings, byte[] bytes) {
    int at = strings.add(bytes.length);
    System.arraycopy(bytes, 0, strings.array(at), strings.offset(at), bytes.length);
  }

  @Override
  public byte[] get(int index) {
    if (packed == null || index < UNPACKED_MAX) {
      return arrays.get(index);
    }
    PackedBytes strings = packed.strings();
    int at = Objects.checkIndex(index, size) - UNPACKED_MAX;
    int offset = strings.offset(at);
    return packed.references().get(at)
        ? arrays.get(ByteBuffer.wrap(strings.array(at)).getInt(offset))
        : Arrays.copyOfRange(strings.array(at), offset, offset + strings.length(at));
  }

  @Override
  public int size() {
    return size;
  }
}
