package io.starling.node.command.list;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.MultiPop;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** Commands that change a list anywhere. */
final class ListEdits {
  private ListEdits() {}

  static Reply lset(SegmentView view, List<byte[]> arguments) {
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    if (list.size() == 0) {
      throw new RefusedException("no such key");
    }
    int index = list.resolve(Integers.parse(arguments.get(2)));
    if (index < 0) {
      throw new RefusedException("index out of range");
    }
    list.set(index, arguments.get(3));
    list.save("lset");
    return Reply.OK;
  }

  static Reply linsert(SegmentView view, List<byte[]> arguments) {
    boolean before = MultiPop.isLow(arguments.get(2), "before", "after");
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    List<Integer> pivot = list.indexesOf(arguments.get(3), ListEnd.LEFT, 1, list.size());
    if (pivot.isEmpty()) {
      return Reply.number(list.size() == 0 ? 0 : -1);
    }
    list.insert(pivot.getFirst() + (before ? 0 : 1), arguments.get(4));
    list.save("linsert");
    return Reply.number(list.size());
  }

  static Reply lrem(SegmentView view, List<byte[]> arguments) {
    long count = Math.max(-Long.MAX_VALUE, Integers.parse(arguments.get(2)));
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    List<Integer> indexes =
        list.indexesOf(
            arguments.get(3),
            count < 0 ? ListEnd.RIGHT : ListEnd.LEFT,
            count == 0 ? list.size() : Math.abs(count),
            list.size());
    for (int index : count < 0 ? indexes : indexes.reversed()) {
      list.removeRange(index, 1);
    }
    if (!indexes.isEmpty()) {
      list.save("lrem");
    }
    return Reply.number(indexes.size());
  }

  static Reply ltrim(SegmentView view, List<byte[]> arguments) {
    long start = Integers.parse(arguments.get(2));
    long stop = Integers.parse(arguments.get(3));
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    RankRange kept = RankRange.of(start, stop, list.size());
    list.removeRange(0, kept.first());
    list.removeRange(kept.count(), list.size() - kept.count());
    list.save("ltrim");
    return Reply.OK;
  }
}
