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
    int pivot = list.indexOf(arguments.get(3));
    if (pivot < 0) {
      return Reply.number(list.size() == 0 ? 0 : -1);
    }
    list.insert(pivot + (before ? 0 : 1), arguments.get(4));
    list.save("linsert");
    return Reply.number(list.size());
  }

  static Reply lrem(SegmentView view, List<byte[]> arguments) {
    long count = Math.max(-Long.MAX_VALUE, Integers.parse(arguments.get(2)));
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    if (count == 0) {
      view.expectWork(list.size());
    }
    int removed =
        list.removeEqual(
            arguments.get(3),
            count < 0 ? ListEnd.RIGHT : ListEnd.LEFT,
            count == 0 ? list.size() : Math.abs(count));
    if (removed > 0) {
      list.save("lrem");
    }
    return Reply.number(removed);
  }

  static Reply ltrim(SegmentView view, List<byte[]> arguments) {
    long start = Integers.parse(arguments.get(2));
    long stop = Integers.parse(arguments.get(3));
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    list.trimAndSave(RankRange.of(start, stop, list.size()), "ltrim");
    return Reply.OK;
  }
}
