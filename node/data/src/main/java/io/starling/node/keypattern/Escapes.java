package io.starling.node.keypattern;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;

/** Converts between bytes and text in which {@code \xNN} is any byte. */
public final class Escapes {
  private Escapes() {}

  /** Printable ASCII, which is safe to show in a terminal. */
  public static String encode(byte[] bytes, int from, int to) {
    StringBuilder text = new StringBuilder(to - from);
    for (int i = from; i < to; i++) {
      if (bytes[i] > ' ' && bytes[i] < 0x7f && bytes[i] != '\\') {
        text.append((char) bytes[i]);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(bytes[i]));
      }
    }
    return text.toString();
  }

  /** The inverse of {@link #encode}; other characters become UTF-8. */
  static byte[] decode(String text) {
    byte[] in = text.getBytes(UTF_8);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int at = 0;
    while (at < in.length) {
      if (in[at] != '\\') {
        out.write(in[at++]);
      } else if (at + 3 < in.length
          && in[at + 1] == 'x'
          && HexFormat.isHexDigit(in[at + 2])
          && HexFormat.isHexDigit(in[at + 3])) {
        out.write(16 * HexFormat.fromHexDigit(in[at + 2]) + HexFormat.fromHexDigit(in[at + 3]));
        at += 4;
      } else {
        throw new IllegalArgumentException(
            "a backslash must begin \\xNN with two hex digits; write a backslash itself as \\x5c");
      }
    }
    return out.toByteArray();
  }
}
