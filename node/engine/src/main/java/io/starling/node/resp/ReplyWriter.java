package io.starling.node.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplySize;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes replies as RESP2 or RESP3. Stateless; any thread that owns the buffer. */
public final class ReplyWriter {
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] NIL_RESP2 = ascii("$-1\r\n");
  private static final byte[] NIL_ARRAY_RESP2 = ascii("*-1\r\n");
  private static final byte[] NIL_RESP3 = ascii("_\r\n");
  private static final int CRLF = '\r' << 8 | '\n';
  private static final int LENGTH_LINE_MAX = 23;
  private static final int SHORT_NUMBER_MAX = 99_999;
  private static final int MANY_ITEMS = 16;
  private static final int CHUNK_BYTES = 1024;

  private ReplyWriter() {}

  /** Appends one reply. */
  public static void write(Reply reply, RespVersion version, ByteBuf out) {
    switch (reply) {
      case Reply.Bulk bulk -> writeBulk(bulk.bytes(), out);
      case Reply.Status status -> writeStatus(status, out);
      case Reply.Number number -> writeNumber(':', number.value(), out);
      case Reply.Nil nil -> out.writeBytes(nil(version));
      case Reply.Failure failure -> writeLine('-', failure.line(), out);
      case Reply.Array array -> writeAll('*', array.items().size(), array.items(), version, out);
      case Reply.Pairs pairs -> writePairs(pairs.keysAndValues(), version, out);
      case Reply.Scalar scalar -> writeScalar(scalar, version, out);
      case Reply.Aggregate aggregate -> writeAggregate(aggregate, version, out);
    }
  }

  static byte[] nil(RespVersion version) {
    return version == RespVersion.RESP2 ? NIL_RESP2 : NIL_RESP3;
  }

  private static void writeScalar(Reply.Scalar scalar, RespVersion version, ByteBuf out) {
    if (version == RespVersion.RESP2 && scalar.kind() != Reply.Scalar.Kind.NIL_ARRAY) {
      write(scalar.basic(), version, out);
      return;
    }
    byte[] text = scalar.text();
    switch (scalar.kind()) {
      case DOUBLE -> out.writeByte(',').writeBytes(text).writeShort(CRLF);
      case BOOLEAN -> out.writeByte('#').writeBytes(text).writeShort(CRLF);
      case BIG_NUMBER -> writeLine('(', new String(text, StandardCharsets.UTF_8), out);
      case VERBATIM -> {
        writeNumber('=', text.length, out);
        out.writeBytes(text).writeShort(CRLF);
      }
      case NIL_ARRAY -> out.writeBytes(version == RespVersion.RESP2 ? NIL_ARRAY_RESP2 : NIL_RESP3);
    }
  }

  private static void writeAggregate(Reply.Aggregate aggregate, RespVersion version, ByteBuf out) {
    if (version == RespVersion.RESP2) {
      write(aggregate.basic(), version, out);
      return;
    }
    List<Reply> items = aggregate.items();
    switch (aggregate.kind()) {
      case SET -> writeAll('~', items.size(), items, version, out);
      case PUSH -> writeAll('>', items.size(), items, version, out);
      case TUPLES -> write(aggregate.nested(), version, out);
      case NESTED_MAP -> writePairs(items, version, out);
    }
  }

  /** About how many bytes {@link #write} will append; at most a few too many for each element. */
  public static long sizeOf(Reply reply) {
    return ReplySize.of(reply);
  }

  private static void writeBulk(byte[] bytes, ByteBuf out) {
    out.ensureWritable(LENGTH_LINE_MAX + bytes.length);
    writeNumber('$', bytes.length, out);
    out.writeBytes(bytes).writeShort(CRLF);
  }

  private static void writeStatus(Reply.Status status, ByteBuf out) {
    if (status.equals(Reply.OK)) {
      out.writeBytes(OK);
    } else {
      writeLine('+', status.text(), out);
    }
  }

  private static void writePairs(List<Reply> keysAndValues, RespVersion version, ByteBuf out) {
    int size = keysAndValues.size();
    if (version == RespVersion.RESP2) {
      writeAll('*', size, keysAndValues, version, out);
    } else {
      writeAll('%', size / 2, keysAndValues, version, out);
    }
  }

  private static void writeAll(
      char type, int count, List<Reply> items, RespVersion version, ByteBuf out) {
    writeNumber(type, count, out);
    if (items.size() >= MANY_ITEMS) {
      writeMany(items, version, out);
      return;
    }
    for (int i = 0; i < items.size(); i++) {
      write(items.get(i), version, out);
    }
  }

  private static void writeMany(List<Reply> items, RespVersion version, ByteBuf out) {
    ShortReplies encoder = new ShortReplies(CHUNK_BYTES);
    int next = encoder.write(items, 0, items.size(), version, out);
    while (next < items.size()) {
      write(items.get(next), version, out);
      next = encoder.write(items, next + 1, items.size(), version, out);
    }
  }

  /** A text that came from a client could hold line breaks, and with them a reply of its own. */
  private static void writeLine(char type, String text, ByteBuf out) {
    out.writeByte(type);
    ByteBufUtil.writeUtf8(out, text.replace('\r', ' ').replace('\n', ' '));
    out.writeShort(CRLF);
  }

  static void writeNumber(char type, long value, ByteBuf out) {
    if (value >= 0 && value <= SHORT_NUMBER_MAX) {
      writeShortNumber(type, (int) value, out);
    } else {
      out.writeByte(type).writeBytes(ascii(Long.toString(value))).writeShort(CRLF);
    }
  }

  /** Nearly all lines fit into a long, and go into the buffer with one call: it checks each. */
  private static void writeShortNumber(char type, int value, ByteBuf out) {
    long line = Short.reverseBytes((short) CRLF);
    int length = 3;
    int rest = value;
    do {
      line = line << Byte.SIZE | ('0' + rest % 10);
      length++;
      rest /= 10;
    } while (rest != 0);
    int end = out.writerIndex() + length;
    out.writeLongLE(line << Byte.SIZE | type).writerIndex(end);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
