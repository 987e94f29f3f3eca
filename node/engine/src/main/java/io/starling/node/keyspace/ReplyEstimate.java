package io.starling.node.keyspace;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/**
 * Estimates how much a command returns of paged values, from its {@link ReplyExtent} and the heads
 * alone, so that admission can pace large replies.
 */
public final class ReplyEstimate {

  /** Up to so many small elements are not worth looking up the head. */
  private static final int FEW = 16;

  private ReplyEstimate() {}

  /** Whether {@link #bytes} may be large in this copy. Reads nothing. */
  public static boolean mayBeLarge(SegmentCopy copy, Command command, List<byte[]> arguments) {
    if (!copy.census().hasPagedValues() || !command.accepts(arguments.size())) {
      return false;
    }
    ReplyExtent extent = command.replyExtent();
    if (extent.isOfStrings() && !copy.census().hasPagedStrings()) {
      return false;
    }
    return extent.elements(arguments, Integer.MAX_VALUE) > (copy.holdsOnlySmallValues() ? FEW : 0);
  }

  /** The bytes of pages in the reply, at most the reply limit. */
  public static long bytes(SegmentView view, Command command, List<byte[]> arguments) {
    long bytes = 0;
    for (byte[] name : command.keys().keysOf(arguments)) {
      Key key = Key.of(name);
      EntryHeader header = view.header(key);
      Entry head = header != null && header.isPaged() ? view.get(key) : null;
      if (head != null) {
        PagedValue value = PagedValue.of(view, key, head);
        boolean string = head.header().type() == ValueType.STRING;
        int size = (int) Math.max(1, string ? value.number(0) : value.size());
        long each = string ? 1 : Math.ceilDiv(PageExtent.ofHead(head.value()).bytes(), size);
        bytes += each * Math.clamp(command.replyExtent().elements(arguments, size), 0, size);
      }
    }
    return Math.min(bytes, Limits.REPLY_BYTES_MAX);
  }
}
