package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.Interest;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Extends many registrations of one node at one segment, and tells which of them are still idle. It
 * looks only at the types of keys, and registers nobody. It needs feature level 3.
 */
final class KeepAlive {
  static final String NAME = "segment.wait-keep";

  /** Of the registrations in one request together, unless it has only one. */
  static final int KEYS_MAX = 256;

  private KeepAlive() {}

  /** The waiters are of one node. */
  static List<byte[]> encode(List<WaiterId> waiters) {
    NodeId node = waiters.getFirst().node();
    ByteBuffer out = ByteBuffer.allocate((2 + waiters.size()) * Long.BYTES);
    out.putLong(node.high()).putLong(node.low());
    waiters.forEach(waiter -> out.putLong(waiter.number()));
    return List.of(NAME.getBytes(US_ASCII), out.array());
  }

  static Reply evaluate(SegmentView view, List<byte[]> arguments) {
    LongBuffer in = ByteBuffer.wrap(arguments.get(1)).asLongBuffer();
    if (in.remaining() < 2 || in.remaining() > 2 + KEYS_MAX) {
      throw RefusedException.syntaxError();
    }
    NodeId node = new NodeId(in.get(), in.get());
    // All are extended before the first key is read, since that may wait for a lock.
    List<@Nullable Interest> known = new ArrayList<>();
    while (in.hasRemaining()) {
      known.add(view.primary().waits().extend(new WaiterId(node, in.get())));
    }
    List<Finding> found = new ArrayList<>();
    for (Interest interest : known) {
      found.add(interest == null ? Finding.UNDECIDED : findingOf(view, interest));
    }
    return Findings.of(view, found).toReply();
  }

  private static Finding findingOf(SegmentView view, Interest interest) {
    Finding finding = Finding.EMPTY;
    for (DatabaseKey key : interest.keys()) {
      if (view.primary().isHeldByLargeRequest(key)) {
        finding = Finding.UNAVAILABLE;
      } else if (view.primary().waits().hasTurn(interest, key)
          || !view.holds(key.key().bytes())
          || !isIdle(interest, view.typeOf(key))) {
        return Finding.UNDECIDED;
      }
    }
    return finding;
  }

  /**
   * A change of a stream gives its reader a turn, or passes it over, so its entries need no look.
   */
  private static boolean isIdle(Interest interest, @Nullable ValueType type) {
    if (interest.shared()) {
      return type == null;
    }
    boolean readsAsGroup = interest.type() == null;
    if (readsAsGroup) {
      return type == ValueType.STREAM;
    }
    return interest.type() == ValueType.STREAM || type != interest.type();
  }
}
