package io.starling.node.command.list;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.MultiPop;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** An end of a list, with the commands that push and pop there. */
enum ListEnd {
  LEFT("lpush", "lpop"),
  RIGHT("rpush", "rpop");

  private final String pushName;
  private final String popName;

  ListEnd(String pushName, String popName) {
    this.pushName = pushName;
    this.popName = popName;
  }

  static ListEnd parse(byte[] word) {
    return MultiPop.isLow(word, "left", "right") ? LEFT : RIGHT;
  }

  Reply push(SegmentView view, List<byte[]> arguments) {
    return addAll(ListValue.open(view, Key.of(arguments.get(1))), arguments);
  }

  Reply pushIfPresent(SegmentView view, List<byte[]> arguments) {
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    return list.size() == 0 ? Reply.number(0) : addAll(list, arguments);
  }

  private Reply addAll(ListValue list, List<byte[]> arguments) {
    for (int i = 2; i < arguments.size(); i++) {
      add(list, arguments.get(i));
    }
    list.save(pushName);
    return Reply.number(list.size());
  }

  Reply pop(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() > 3) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText(popName));
    }
    boolean counted = arguments.size() == 3;
    long count = counted ? Integers.parseCount(arguments.get(2)) : 1;
    ListValue list = ListValue.open(view, Key.of(arguments.get(1)));
    if (list.size() == 0) {
      return counted ? Reply.NIL_ARRAY : Reply.NIL;
    }
    return counted ? popMany(view, list, count) : popOne(list);
  }

  Reply popOne(ListValue list) {
    byte[] element = remove(list);
    list.save(popName);
    return new Reply.Bulk(element);
  }

  Reply popMany(SegmentView view, ListValue list, long wanted) {
    int count = (int) Math.min(wanted, list.size());
    if (count == 0) {
      return Reply.EMPTY_ARRAY;
    }
    int first = this == LEFT ? 0 : list.size() - count;
    ReplyList popped = new ReplyList(view, count);
    list.forEach(new RankRange(first, count), popped::add);
    if (this == RIGHT) {
      popped.reverse();
    }
    list.trimAndSave(new RankRange(this == LEFT ? count : 0, list.size() - count), popName);
    return popped.toArray();
  }

  /** Moves the element at this end. Both lists may be the same object. */
  Reply move(ListValue source, ListValue destination, ListEnd to) {
    byte[] element = remove(source);
    to.add(destination, element);
    destination.save(to.pushName);
    source.save(popName);
    return new Reply.Bulk(element);
  }

  private void add(ListValue list, byte[] element) {
    list.insert(this == LEFT ? 0 : list.size(), element);
  }

  private byte[] remove(ListValue list) {
    return list.remove(this == LEFT ? 0 : list.size() - 1);
  }
}
