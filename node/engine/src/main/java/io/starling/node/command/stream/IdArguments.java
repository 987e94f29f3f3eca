package io.starling.node.command.stream;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.StreamId;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The ways in which commands name stream IDs. */
final class IdArguments {
  private static final int LENGTH_MAX = 127;

  private IdArguments() {}

  /** Reads {@code millis[-sequence]}. */
  static StreamId exact(byte[] text) {
    return parse(text, 0, 0);
  }

  /** Like {@link #exact}, but null if the text is not an ID. */
  static @Nullable StreamId exactOrNull(byte[] text) {
    return parseOrNull(text, 0, 0);
  }

  /** Also accepts {@code -} and {@code +}. */
  static StreamId exactOrExtreme(byte[] text) {
    return inclusive(text, 0);
  }

  /**
   * Reads two bounds. Each may be {@code -} or {@code +}, or be excluded by a leading {@code (}.
   */
  static IdRange range(byte[] start, byte[] end) {
    return new IdRange(start(start), end(end));
  }

  static StreamId start(byte[] text) {
    if (!isExclusive(text)) {
      return inclusive(text, 0);
    }
    StreamId excluded = parse(text, 1, 0);
    if (excluded.equals(StreamId.MAX)) {
      throw new RefusedException("invalid start ID for the interval");
    }
    return excluded.next();
  }

  private static StreamId end(byte[] text) {
    if (!isExclusive(text)) {
      return inclusive(text, StreamId.MAX.sequence());
    }
    StreamId excluded = parse(text, 1, StreamId.MAX.sequence());
    if (excluded.equals(StreamId.MIN)) {
      throw new RefusedException("invalid end ID for the interval");
    }
    return excluded.previous();
  }

  private static boolean isExclusive(byte[] text) {
    return text.length > 1 && text[0] == '(';
  }

  private static StreamId inclusive(byte[] text, long defaultSequence) {
    if (Ascii.spells(text, "-")) {
      return StreamId.MIN;
    }
    return Ascii.spells(text, "+") ? StreamId.MAX : parse(text, 0, defaultSequence);
  }

  private static StreamId parse(byte[] text, int from, long defaultSequence) {
    StreamId id = parseOrNull(text, from, defaultSequence);
    if (id == null) {
      throw new RefusedException("Invalid stream ID specified as stream command argument");
    }
    return id;
  }

  private static @Nullable StreamId parseOrNull(byte[] bytes, int from, long defaultSequence) {
    if (bytes.length - from > LENGTH_MAX) {
      return null;
    }
    String text = new String(bytes, from, bytes.length - from, StandardCharsets.ISO_8859_1);
    int dash = text.indexOf('-');
    try {
      return dash < 0
          ? new StreamId(unsigned(text), defaultSequence)
          : new StreamId(unsigned(text.substring(0, dash)), unsigned(text.substring(dash + 1)));
    } catch (NumberFormatException malformed) {
      return null;
    }
  }

  private static long unsigned(String text) {
    return Long.parseUnsignedLong(text.stripLeading());
  }
}
