package io.starling.node.command.blocking;

import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplySize;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The outcome of a connection's latest blocking pop, stored in the same write as the pop. A node
 * that did not get the reply asks for it, of whichever primary the segment has by then.
 *
 * <p>A receipt is the serial of the attempt, followed by its reply. No attempt up to that serial is
 * evaluated any more.
 */
public final class Receipts {
  /** A primary keeps a receipt at least this long. */
  public static final Duration LIFETIME = Duration.ofSeconds(60);

  /** For this long after an attempt was sent, a missing receipt shows that it took nothing. */
  static final Duration RECALL_WINDOW = LIFETIME.dividedBy(4);

  static final Reply TOOK_NOTHING = Reply.NIL;

  static final int REPLY_BYTES_MAX = 256 * 1024;

  private static final Reply NOT_KEPT = Reply.failure(ErrorCode.ERR, "the reply was not kept");
  private static final byte ARRAY = '*';
  private static final byte BULK = '$';
  private static final byte DOUBLE = ',';
  private static final byte NIL = '_';

  private Receipts() {}

  /** Whether this attempt, or a later one of its connection, already has an outcome. */
  static boolean isSettled(SegmentView view, WaitRequest request) {
    byte[] receipt = view.systemEntry(keyOf(request));
    return receipt != null && ByteBuffer.wrap(receipt).getLong() >= request.attempt().serial();
  }

  static void store(SegmentView view, WaitRequest request, Reply reply) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(request.attempt().serial()).array());
    if (ReplySize.of(reply) <= REPLY_BYTES_MAX) {
      write(reply, out);
    }
    view.setSystemEntry(keyOf(request), out.toByteArray());
  }

  /**
   * The reply of an attempt, or {@link #TOOK_NOTHING}, which stays true if the attempt arrives
   * later.
   */
  static Reply recall(SegmentView view, WaitRequest request) {
    if (!isSettled(view, request)) {
      store(view, request, TOOK_NOTHING);
      return TOOK_NOTHING;
    }
    ByteBuffer receipt = ByteBuffer.wrap(Objects.requireNonNull(view.systemEntry(keyOf(request))));
    if (receipt.getLong() != request.attempt().serial() || !receipt.hasRemaining()) {
      return NOT_KEPT;
    }
    // The pop may have missed the client's write level. This write meets it, or fails.
    view.setSystemEntry(keyOf(request), receipt.array());
    return read(receipt);
  }

  private static Key keyOf(WaitRequest request) {
    NodeId node = request.waiter().node();
    return StoredKeys.receipt(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(node.high())
            .putLong(node.low())
            .putLong(request.attempt().connection())
            .array());
  }

  private static void write(Reply reply, ByteArrayOutputStream out) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      out.writeBytes(header(ARRAY, items.size()));
      items.forEach(item -> write(item, out));
    } else if (reply instanceof Reply.Bulk(byte[] bytes)) {
      out.writeBytes(header(BULK, bytes.length));
      out.writeBytes(bytes);
    } else if (reply instanceof Reply.Scalar(var kind, byte[] text)
        && kind == Reply.Scalar.Kind.DOUBLE) {
      out.writeBytes(header(DOUBLE, text.length));
      out.writeBytes(text);
    } else if (reply.equals(TOOK_NOTHING)) {
      out.writeBytes(header(NIL, 0));
    } else {
      throw new IllegalArgumentException("not the reply of a pop: " + reply);
    }
  }

  private static byte[] header(byte tag, int length) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put(tag).putInt(length).array();
  }

  private static Reply read(ByteBuffer in) {
    byte tag = in.get();
    int length = in.getInt();
    return switch (tag) {
      case ARRAY -> new Reply.Array(IntStream.range(0, length).mapToObj(i -> read(in)).toList());
      case BULK -> new Reply.Bulk(take(in, length));
      case DOUBLE -> new Reply.Scalar(Reply.Scalar.Kind.DOUBLE, take(in, length));
      case NIL -> TOOK_NOTHING;
      default -> throw new IllegalStateException("unknown tag in a receipt: " + tag);
    };
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
