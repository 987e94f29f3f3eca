package io.starling.node.keyspace;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.paged.PagedValue;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/**
 * Estimates from the heads alone how much a command returns of paged values, so that admission can
 * pace large replies. Where the arguments do not tell, as for a range between two scores, it
 * assumes one element: an estimate that is too high would slow small reads of a large value.
 */
public final class ReplyEstimate {
  private static final long ALL = Long.MAX_VALUE;

  /** Up to so many small elements are not worth looking up the head. */
  private static final int FEW = 16;

  private static final List<String> OPEN_BOUNDS = List.of("-", "+", "-inf", "+inf", "inf");

  private ReplyEstimate() {}

  /** Whether {@link #bytes} may be large in this copy. Reads nothing. */
  public static boolean mayBeLarge(SegmentCopy copy, Command command, List<byte[]> arguments) {
    if (!copy.census().hasPagedValues() || !command.accepts(arguments.size())) {
      return false;
    }
    if (command.description().group().equals("string") && !copy.census().hasPagedStrings()) {
      return false;
    }
    return elements(command, arguments, Integer.MAX_VALUE)
        > (copy.holdsOnlySmallValues() ? FEW : 0);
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
        bytes += each * Math.clamp(elements(command, arguments, size), 0, size);
      }
    }
    return Math.min(bytes, Limits.REPLY_BYTES_MAX);
  }

  /** How many of a value's elements, or of a string's bytes, the command returns. */
  private static long elements(Command command, List<byte[]> arguments, int size) {
    return switch (command.name()) {
      case "get",
          "mget",
          "segment.mget",
          "getex",
          "getdel",
          "getset",
          "dump",
          "hgetall",
          "hkeys",
          "hvals",
          "smembers",
          "sunion",
          "zunion" ->
          ALL;
      case "hget", "lindex", "blpop", "brpop", "lmove", "blmove", "rpoplpush", "brpoplpush" -> 1;
      case "hmget" -> arguments.size() - 2L;
      case "lpop",
          "rpop",
          "spop",
          "srandmember",
          "hrandfield",
          "zrandmember",
          "zpopmin",
          "zpopmax" ->
          arguments.size() > 2 ? Math.abs(number(arguments.get(2))) : 1;
      case "lrange", "zrevrange", "getrange", "substr" -> ranks(arguments, size);
      case "zrange" ->
          arguments.stream()
                  .skip(4)
                  .allMatch(word -> Ascii.spells(word, "rev") || Ascii.spells(word, "withscores"))
              ? ranks(arguments, size)
              : bounded(arguments);
      case "zrangebyscore",
          "zrevrangebyscore",
          "zrangebylex",
          "zrevrangebylex",
          "xrange",
          "xrevrange" ->
          bounded(arguments);
      case "hscan", "sscan", "zscan", "lmpop", "blmpop", "zmpop", "bzmpop" -> count(arguments, 1);
      case "sort", "sort_ro" -> count(arguments, ALL);
      default -> 0;
    };
  }

  private static long ranks(List<byte[]> arguments, int size) {
    return RankRange.of(number(arguments.get(2)), number(arguments.get(3)), size).count();
  }

  private static long bounded(List<byte[]> arguments) {
    return count(arguments, isOpen(arguments.get(2)) && isOpen(arguments.get(3)) ? ALL : 1);
  }

  private static boolean isOpen(byte[] bound) {
    return OPEN_BOUNDS.stream().anyMatch(word -> Ascii.spells(bound, word));
  }

  private static long count(List<byte[]> arguments, long otherwise) {
    for (int i = 3; i < arguments.size(); i++) {
      if (Ascii.spells(arguments.get(i - 1), "count")
          || (i > 3 && Ascii.spells(arguments.get(i - 2), "limit"))) {
        long count = number(arguments.get(i));
        return count < 0 ? otherwise : count;
      }
    }
    return otherwise;
  }

  private static long number(byte[] text) {
    try {
      return Integers.parse(text);
    } catch (RefusedException refusedAtEvaluation) {
      return 0;
    }
  }
}
