package io.starling.node.resp;

import io.netty.buffer.ByteBuf;
import io.starling.node.command.reply.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes one large reply in pieces. The bytes are those of {@link ReplyWriter}. */
public final class ReplyEncoder {
  /** A shorter string is written whole. */
  private static final int LONG_BYTES_MIN = 1 << 10;

  /** Of the prefix of verbatim text, such as {@code txt:}, which RESP2 leaves out. */
  private static final int FORMAT_LENGTH = 4;

  private final boolean resp3;
  private final RespVersion version;

  /** The arrays that have begun, the innermost first. */
  private final Deque<Level> levels = new ArrayDeque<>();

  private byte @Nullable [] string;
  private int offset;

  private static final class Level {
    private final List<Reply> items;
    private final boolean inPairs;
    private int next;

    Level(List<Reply> items, boolean inPairs) {
      this.items = items;
      this.inPairs = inPairs;
    }
  }

  public ReplyEncoder(Reply reply, RespVersion version) {
    this.version = version;
    this.resp3 = version == RespVersion.RESP3;
    levels.push(new Level(List.of(reply), /* inPairs= */ false));
  }

  /** Appends about so many bytes, and returns whether the reply is complete. */
  public boolean write(ByteBuf out, int bytes) {
    int end = out.writerIndex() + bytes;
    while (!levels.isEmpty() && out.writerIndex() < end) {
      Level level = levels.element();
      if (string != null) {
        writeString(string, end - out.writerIndex(), out);
      } else if (level.next == level.items.size()) {
        levels.pop();
      } else {
        if (level.inPairs && level.next % 2 == 0) {
          ReplyWriter.writeNumber('*', 2, out);
        }
        begin(level.items.get(level.next++), out);
      }
    }
    return levels.isEmpty();
  }

  private void writeString(byte[] bytes, int room, ByteBuf out) {
    int length = Math.min(room, bytes.length - offset);
    out.writeBytes(bytes, offset, length);
    offset += length;
    if (offset == bytes.length) {
      out.writeByte('\r').writeByte('\n');
      string = null;
    }
  }

  private void begin(Reply reply, ByteBuf out) {
    if (reply instanceof Reply.Bulk(byte[] bytes) && bytes.length >= LONG_BYTES_MIN) {
      beginString('$', bytes, 0, out);
    } else if (reply instanceof Reply.Array(List<Reply> items)) {
      beginItems('*', items, out);
    } else if (reply instanceof Reply.Pairs(List<Reply> items)) {
      beginItems(resp3 ? '%' : '*', items, out);
    } else if (reply instanceof Reply.Aggregate aggregate) {
      beginAggregate(aggregate, out);
    } else if (reply instanceof Reply.Scalar(Reply.Scalar.Kind kind, byte[] text)
        && kind == Reply.Scalar.Kind.VERBATIM
        && text.length >= LONG_BYTES_MIN) {
      beginString(resp3 ? '=' : '$', text, resp3 ? 0 : FORMAT_LENGTH, out);
    } else {
      ReplyWriter.write(reply, version, out);
    }
  }

  private void beginAggregate(Reply.Aggregate aggregate, ByteBuf out) {
    List<Reply> items = aggregate.items();
    Reply.Aggregate.Kind kind = aggregate.kind();
    if (kind == (resp3 ? Reply.Aggregate.Kind.TUPLES : Reply.Aggregate.Kind.NESTED_MAP)) {
      ReplyWriter.writeNumber('*', items.size() / 2, out);
      levels.push(new Level(items, /* inPairs= */ true));
      return;
    }
    char type =
        switch (kind) {
          case SET -> '~';
          case PUSH -> '>';
          case NESTED_MAP -> '%';
          case TUPLES -> '*';
        };
    beginItems(resp3 ? type : '*', items, out);
  }

  private void beginItems(char type, List<Reply> items, ByteBuf out) {
    ReplyWriter.writeNumber(type, type == '%' ? items.size() / 2 : items.size(), out);
    levels.push(new Level(items, /* inPairs= */ false));
  }

  private void beginString(char type, byte[] bytes, int from, ByteBuf out) {
    ReplyWriter.writeNumber(type, bytes.length - from, out);
    string = bytes;
    offset = from;
  }
}
