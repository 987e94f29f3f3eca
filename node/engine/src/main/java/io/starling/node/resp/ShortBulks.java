package io.starling.node.resp;

import io.netty.buffer.ByteBuf;
import io.starling.node.command.reply.Reply;
import java.util.List;

/**
 * Encodes runs of short bulk strings in an array, since each call to a buffer costs more than
 * copying such a string.
 */
final class ShortBulks {
  private static final int LENGTH_MAX = 99;
  private static final int ENCODED_BYTES_MAX = LENGTH_MAX + "$99\r\n\r\n".length();

  private final byte[] chunk = new byte[1024];

  /**
   * Writes the items from an index on while they are short bulk strings; returns the index after
   * them.
   */
  int write(List<Reply> items, int from, ByteBuf out) {
    int next = from;
    int end = 0;
    while (next < items.size()
        && items.get(next) instanceof Reply.Bulk bulk
        && bulk.bytes().length <= LENGTH_MAX) {
      if (end > chunk.length - ENCODED_BYTES_MAX) {
        out.writeBytes(chunk, 0, end);
        end = 0;
      }
      end = encode(bulk.bytes(), end);
      next++;
    }
    if (end > 0) {
      out.writeBytes(chunk, 0, end);
    }
    return next;
  }

  private int encode(byte[] bytes, int start) {
    int at = start;
    chunk[at++] = '$';
    if (bytes.length >= 10) {
      chunk[at++] = (byte) ('0' + bytes.length / 10);
    }
    chunk[at++] = (byte) ('0' + bytes.length % 10);
    at = endLine(at);
    System.arraycopy(bytes, 0, chunk, at, bytes.length);
    return endLine(at + bytes.length);
  }

  private int endLine(int at) {
    chunk[at] = '\r';
    chunk[at + 1] = '\n';
    return at + 2;
  }
}
