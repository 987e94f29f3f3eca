package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.luaj.vm2.LuaString;

/** Converts between Lua strings, byte arrays and Java strings of one byte a character. */
public final class Strings {
  /** What a string takes besides its bytes. */
  public static final int OVERHEAD_BYTES = 48;

  private static final int EXCERPT_BYTES = 256;

  private Strings() {}

  public static LuaString of(String text) {
    return LuaString.valueUsing(text.getBytes(ISO_8859_1));
  }

  public static String text(LuaString string) {
    return new String(string.m_bytes, string.m_offset, string.m_length, ISO_8859_1);
  }

  /** The start of a string, for a message. */
  public static String excerpt(LuaString string) {
    return new String(
        string.m_bytes, string.m_offset, Math.min(string.m_length, EXCERPT_BYTES), ISO_8859_1);
  }

  /** The bytes, which may be shared and must not be changed. */
  public static byte[] bytes(LuaString string) {
    return string.m_length == string.m_bytes.length
        ? string.m_bytes
        : Arrays.copyOfRange(string.m_bytes, string.m_offset, string.m_offset + string.m_length);
  }

  static int compare(LuaString a, LuaString b) {
    return Arrays.compareUnsigned(
        a.m_bytes,
        a.m_offset,
        a.m_offset + a.m_length,
        b.m_bytes,
        b.m_offset,
        b.m_offset + b.m_length);
  }
}
