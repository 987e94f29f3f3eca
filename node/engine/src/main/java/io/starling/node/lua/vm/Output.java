package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.OutputStream;
import java.util.Arrays;
import org.luaj.vm2.LuaString;

/** Builds a string, and pays for its memory as it grows. */
public final class Output extends OutputStream {
  /** From here on it grows by a quarter, so that less of the limit is unused. */
  private static final int DOUBLED_BYTES_MAX = 4 << 20;

  private final Budget budget;
  private final long pinnedBefore;
  private byte[] bytes;
  private int size;

  public Output(Budget budget) {
    this(budget, 32);
  }

  public Output(Budget budget, long capacity) {
    this.budget = budget;
    pinnedBefore = budget.pinnedBytes;
    budget.allocateString(capacity);
    bytes = new byte[(int) capacity];
  }

  @Override
  public void write(int b) {
    reserve(1);
    bytes[size++] = (byte) b;
  }

  @Override
  public void write(byte[] source, int offset, int length) {
    reserve(length);
    System.arraycopy(source, offset, bytes, size, length);
    size += length;
  }

  public void append(LuaString string) {
    append(string, 0, string.m_length);
  }

  public void append(LuaString string, int from, int to) {
    write(string.m_bytes, string.m_offset + from, to - from);
  }

  public void append(String text) {
    write(text.getBytes(ISO_8859_1), 0, text.length());
  }

  /** Appends characters up to the first that is not ASCII, and returns their number. */
  public int appendAscii(char[] chars, int from, int length) {
    reserve(length);
    int count = 0;
    while (count < length && chars[from + count] < 0x80) {
      bytes[size + count] = (byte) chars[from + count];
      count++;
    }
    size += count;
    budget.scan(count);
    return count;
  }

  public int size() {
    return size;
  }

  public LuaString finish() {
    return LuaString.valueUsing(bytes, 0, size);
  }

  /** Declares that all else which the builtin has allocated since it created this is garbage. */
  public void unpinOthers() {
    budget.pinnedBytes = pinnedBefore + Strings.OVERHEAD_BYTES + bytes.length;
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      grow((long) size + more);
    }
  }

  private void grow(long needed) {
    Budget.checkString(needed);
    int old = bytes.length;
    int capacity = (int) Math.max(needed, old + (old > DOUBLED_BYTES_MAX ? old / 4L : old));
    budget.allocate(capacity - old);
    budget.cover(old);
    bytes = Arrays.copyOf(bytes, capacity);
  }
}
