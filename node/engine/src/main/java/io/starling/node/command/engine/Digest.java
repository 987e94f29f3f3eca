package io.starling.node.command.engine;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.LongConsumer;

/** The name of a script. */
public final class Digest {
  private static final int LENGTH = 40;
  private static final int STEP_BYTES = 64 << 10;
  private static final int BYTES_PER_UNIT = 32;

  private Digest() {}

  /** SHA-1 in lower-case hexadecimal. */
  public static String of(byte[] source) {
    return of(source, units -> {});
  }

  /** The same, with the work reported step by step, as to {@link ScriptMeter#charge}. */
  public static String of(byte[] source, LongConsumer work) {
    try {
      MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
      for (int left = source.length; left > 0; left -= STEP_BYTES) {
        int count = Math.min(left, STEP_BYTES);
        work.accept(count / BYTES_PER_UNIT);
        sha1.update(source, source.length - left, count);
      }
      return HexFormat.of().formatHex(sha1.digest());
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
