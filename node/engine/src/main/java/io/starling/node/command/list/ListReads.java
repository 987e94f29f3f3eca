package io.starling.node.command.list;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** Commands that read a list. */
final class ListReads {
  private static final long NO_COUNT = -1;

  private ListReads() {}

  static Reply llen(SegmentView view, List<byte[]> arguments) {
    return Reply.number(read(view, arguments).size());
  }

  static Reply lindex(SegmentView view, List<byte[]> arguments) {
    ListValue list = read(view, arguments);
    int index = list.size() == 0 ? -1 : list.resolve(Integers.parse(arguments.get(2)));
    return index < 0 ? Reply.NIL : new Reply.Bulk(list.get(index));
  }

  static Reply lrange(SegmentView view, List<byte[]> arguments) {
    long start = Integers.parse(arguments.get(2));
    long stop = Integers.parse(arguments.get(3));
    ListValue list = read(view, arguments);
    RankRange range = RankRange.of(start, stop, list.size());
    ReplyList elements = new ReplyList(view, range.count());
    list.forEach(range, elements::add);
    return elements.toArray();
  }

  static Reply lpos(SegmentView view, List<byte[]> arguments) {
    int rank = 1;
    long count = NO_COUNT;
    long lengthMax = 0;
    for (int i = 3; i < arguments.size(); i += 2) {
      byte[] option = i + 1 < arguments.size() ? arguments.get(i) : Tree.EMPTY;
      if (Ascii.spells(option, "rank")) {
        rank = parseRank(arguments.get(i + 1));
      } else if (Ascii.spells(option, "count")) {
        count = Integers.parse(arguments.get(i + 1), 0, Long.MAX_VALUE, "COUNT can't be negative");
      } else if (Ascii.spells(option, "maxlen")) {
        lengthMax =
            Integers.parse(arguments.get(i + 1), 0, Long.MAX_VALUE, "MAXLEN can't be negative");
      } else {
        throw RefusedException.syntaxError();
      }
    }
    ListValue list = read(view, arguments);
    long skipped = Math.abs(rank) - 1L;
    long wanted = count == 0 ? list.size() : Math.clamp(count, 1, Integer.MAX_VALUE);
    ReplyList indexes = new ReplyList(view);
    long[] matches = {0};
    list.findIndexes(
        arguments.get(2),
        rank < 0 ? ListEnd.RIGHT : ListEnd.LEFT,
        lengthMax == 0 ? list.size() : lengthMax,
        index -> {
          if (matches[0]++ >= skipped) {
            indexes.addChecked(Reply.number(index));
          }
          return indexes.size() < wanted;
        });
    if (count != NO_COUNT) {
      return indexes.toArray();
    }
    return indexes.size() == 0 ? Reply.NIL : indexes.toList().getFirst();
  }

  private static int parseRank(byte[] text) {
    long rank = Integers.parse(text);
    if (rank == 0) {
      throw new RefusedException(
          "RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use"
              + " negative to start from the end of the list");
    }
    return Math.clamp(rank, -Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  private static ListValue read(SegmentView view, List<byte[]> arguments) {
    return new ListValue(PagedValue.read(view, Key.of(arguments.get(1)), ValueType.LIST));
  }
}
