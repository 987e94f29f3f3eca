package io.starling.node.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.starling.node.command.reply.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes consecutive short replies in an array, since each call to a buffer costs more than
 * copying such a reply. Not thread-safe.
 */
public final class ShortReplies {
  /** A type, the digits of a long, and two line ends. */
  private static final int OVERHEAD_BYTES_MAX = 24;

  private static final byte[] OK = "+OK\r\n".getBytes(US_ASCII);

  private final byte[] chunk;
  private int end;

  /**
   * @param chunkBytes four times the length of the longest string that it takes
   */
  public ShortReplies(int chunkBytes) {
    this.chunk = new byte[chunkBytes];
  }

  /**
   * Writes the replies in a range while they are OK, nil, natural numbers or short strings.
   *
   * @return the index after them
   */
  public int write(
      List<? extends @Nullable Reply> replies, int from, int to, RespVersion version, ByteBuf out) {
    int next = from;
    end = 0;
    while (next < to && add(replies.get(next), version)) {
      next++;
      if (end > chunk.length * 3 / 4 - OVERHEAD_BYTES_MAX) {
        out.writeBytes(chunk, 0, end);
        end = 0;
      }
    }
    if (end > 0) {
      out.writeBytes(chunk, 0, end);
    }
    return next;
  }

  @SuppressWarnings("ReferenceEquality") // Any other status is left to the caller.
  private boolean add(@Nullable Reply reply, RespVersion version) {
    if (reply instanceof Reply.Bulk bulk) {
      byte[] bytes = bulk.bytes();
      if (bytes.length > chunk.length / 4) {
        return false;
      }
      addLine('$', bytes.length);
      addBytes(bytes);
      endLine();
    } else if (reply == Reply.OK) {
      addBytes(OK);
    } else if (reply instanceof Reply.Number(long value) && value >= 0) {
      addLine(':', value);
    } else if (reply instanceof Reply.Nil) {
      addBytes(ReplyWriter.nil(version));
    } else {
      return false;
    }
    return true;
  }

  private void addBytes(byte[] bytes) {
    System.arraycopy(bytes, 0, chunk, end, bytes.length);
    end += bytes.length;
  }

  private void addLine(char type, long number) {
    chunk[end++] = (byte) type;
    for (long rest = number; rest >= 10; rest /= 10) {
      end++;
    }
    int at = end++;
    long rest = number;
    do {
      chunk[at--] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
    endLine();
  }

  private void endLine() {
    chunk[end++] = '\r';
    chunk[end++] = '\n';
  }
}
