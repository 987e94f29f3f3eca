package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.OutputStream;
import java.util.Arrays;
import org.luaj.vm2.LuaString;

/** Builds a string, and pays for its memory as it grows. */
public final class Output extends OutputStream {
  private final Budget budget;
  private byte[] bytes;
  private int size;

  public Output(Budget budget) {
    this(budget, 32);
  }

  public Output(Budget budget, long capacity) {
    this.budget = budget;
    budget.allocate(Strings.OVERHEAD_BYTES + capacity);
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

  public int size() {
    return size;
  }

  public LuaString finish() {
    return LuaString.valueUsing(bytes, 0, size);
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      int capacity = Math.max(size + more, bytes.length * 2);
      budget.allocate(capacity - bytes.length);
      bytes = Arrays.copyOf(bytes, capacity);
    }
  }
}
