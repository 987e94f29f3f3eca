package io.starling.node.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply of any size and depth as a list of small items, which can be cut anywhere into messages.
 *
 * <p>A short value stands for itself. A container, or a long text, becomes a header followed by its
 * items or pieces. A header is an array of two: an empty reply of the same kind, and their number.
 */
final class FlatReply {
  /** Protobuf parses 100 levels, and a level of a reply takes up to three. */
  private static final int MESSAGE_DEPTH_MAX = 30;

  /** Replies are walked recursively. No command builds one that is nearly as deep. */
  private static final int DEPTH_MAX = 1_024;

  private static final int PIECE_BYTES = 1 << 20;
  private static final byte[] NO_BYTES = new byte[0];

  private FlatReply() {}

  static boolean isTooDeepForMessage(Reply reply) {
    return isDeeper(reply, MESSAGE_DEPTH_MAX);
  }

  private static boolean isDeeper(Reply reply, int levels) {
    List<Reply> items = itemsOf(reply);
    for (int i = 0; i < items.size(); i++) {
      if (levels == 0 || isDeeper(items.get(i), levels - 1)) {
        return true;
      }
    }
    return false;
  }

  static List<Reply> flatten(Reply reply) {
    List<Reply> flat = new ArrayList<>();
    append(reply, flat);
    return flat;
  }

  private static void append(Reply reply, List<Reply> flat) {
    byte[] text = textOf(reply);
    List<Reply> items = text.length > PIECE_BYTES ? cut(text) : itemsOf(reply);
    flat.add(
        items.isEmpty() ? reply : Reply.array(fill(reply, List.of()), Reply.number(items.size())));
    for (Reply item : items) {
      append(item, flat);
    }
  }

  /** The inverse of {@link #flatten}; UNKNOWN for items that it cannot have made. */
  static Reply rebuild(List<Reply> flat) {
    Iterator<Reply> items = flat.iterator();
    Reply reply = next(items, DEPTH_MAX);
    return reply != null && !items.hasNext()
        ? reply
        : Reply.failure(ErrorCode.UNKNOWN, "the reply of another node is incomplete or malformed");
  }

  private static @Nullable Reply next(Iterator<Reply> flat, int levels) {
    if (!flat.hasNext() || levels == 0) {
      return null;
    }
    Reply first = flat.next();
    List<Reply> header = itemsOf(first);
    if (header.isEmpty()) {
      return first;
    }
    if (!(header.getLast() instanceof Reply.Number(long count))) {
      return null;
    }
    List<Reply> items = new ArrayList<>();
    while (items.size() < count) {
      Reply item = next(flat, levels - 1);
      if (item == null) {
        return null;
      }
      items.add(item);
    }
    return fill(header.getFirst(), items);
  }

  /** A reply of the same kind with these items, or with the text of these pieces. */
  private static Reply fill(Reply kind, List<Reply> items) {
    return switch (kind) {
      case Reply.Array array -> new Reply.Array(items);
      case Reply.Pairs pairs -> new Reply.Pairs(items);
      case Reply.Aggregate aggregate -> new Reply.Aggregate(aggregate.kind(), items);
      case Reply.Bulk bulk -> new Reply.Bulk(join(items));
      case Reply.Scalar scalar -> new Reply.Scalar(scalar.kind(), join(items));
      case Reply.Status status -> new Reply.Status(new String(join(items), UTF_8));
      case Reply.Failure failure -> Reply.failure(failure.code(), new String(join(items), UTF_8));
      case Reply.Number number -> number;
      case Reply.Nil nil -> nil;
    };
  }

  private static List<Reply> itemsOf(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return array.items();
    }
    if (reply instanceof Reply.Pairs pairs) {
      return pairs.keysAndValues();
    }
    return reply instanceof Reply.Aggregate aggregate ? aggregate.items() : List.of();
  }

  private static byte[] textOf(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> bulk.bytes();
      case Reply.Scalar scalar -> scalar.text();
      case Reply.Status status -> status.text().getBytes(UTF_8);
      case Reply.Failure failure -> failure.text().getBytes(UTF_8);
      case Reply.Array array -> NO_BYTES;
      case Reply.Pairs pairs -> NO_BYTES;
      case Reply.Aggregate aggregate -> NO_BYTES;
      case Reply.Number number -> NO_BYTES;
      case Reply.Nil nil -> NO_BYTES;
    };
  }

  private static List<Reply> cut(byte[] text) {
    List<Reply> pieces = new ArrayList<>();
    for (int from = 0; from < text.length; from += PIECE_BYTES) {
      pieces.add(
          new Reply.Bulk(
              Arrays.copyOfRange(text, from, Math.min(text.length, from + PIECE_BYTES))));
    }
    return pieces;
  }

  private static byte[] join(List<Reply> pieces) {
    ByteBuffer text =
        ByteBuffer.allocate(pieces.stream().mapToInt(piece -> textOf(piece).length).sum());
    pieces.forEach(piece -> text.put(textOf(piece)));
    return text.array();
  }
}
