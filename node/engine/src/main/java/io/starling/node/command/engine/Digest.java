package io.starling.node.command.engine;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/** The name of a script. */
public final class Digest {
  private static final int LENGTH = 40;

  private Digest() {}

  /** SHA-1 in lower-case hexadecimal. */
  public static String of(byte[] source) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }

  /** A client's argument in the same form; empty if its length is wrong. */
  public static String parse(byte[] argument) {
    return argument.length == LENGTH
        ? new String(argument, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT)
        : "";
  }
}
