package io.starling.node.command.list;

import io.starling.node.command.Effect;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.MultiPop;
import io.starling.node.command.argument.Timeouts;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Pops that involve several lists, and their blocking forms. */
final class ListPops {
  private ListPops() {}

  static Reply lmpop(SegmentView view, List<byte[]> arguments) {
    return popFirst(view, MultiPop.parse(arguments, 1, "left", "right"));
  }

  static Reply blmpop(SegmentView view, List<byte[]> arguments) {
    MultiPop pop = MultiPop.parse(arguments, 2, "left", "right");
    Effect block = block(view, arguments, pop.keys(), arguments.get(1));
    return orBlock(view, popFirst(view, pop), block);
  }

  static Reply blpop(SegmentView view, List<byte[]> arguments) {
    return blockingPop(view, arguments, ListEnd.LEFT);
  }

  static Reply brpop(SegmentView view, List<byte[]> arguments) {
    return blockingPop(view, arguments, ListEnd.RIGHT);
  }

  private static Reply blockingPop(SegmentView view, List<byte[]> arguments, ListEnd end) {
    List<Key> keys = arguments.subList(1, arguments.size() - 1).stream().map(Key::of).toList();
    Effect block = block(view, arguments, keys, arguments.getLast());
    return orBlock(view, popFirst(view, keys, end::popOne), block);
  }

  private static Reply popFirst(SegmentView view, MultiPop pop) {
    ListEnd end = pop.low() ? ListEnd.LEFT : ListEnd.RIGHT;
    return popFirst(view, pop.keys(), list -> end.popMany(view, list, pop.count()));
  }

  private static Reply popFirst(SegmentView view, List<Key> keys, Function<ListValue, Reply> pop) {
    for (Key key : keys) {
      ListValue list = ListValue.open(view, key);
      if (list.size() > 0) {
        return Reply.array(new Reply.Bulk(key.bytes()), pop.apply(list));
      }
    }
    return Reply.NIL_ARRAY;
  }

  static Reply lmove(SegmentView view, List<byte[]> arguments) {
    return move(view, arguments, ListEnd.parse(arguments.get(3)), ListEnd.parse(arguments.get(4)));
  }

  static Reply rpoplpush(SegmentView view, List<byte[]> arguments) {
    return move(view, arguments, ListEnd.RIGHT, ListEnd.LEFT);
  }

  static Reply blmove(SegmentView view, List<byte[]> arguments) {
    return blockingMove(
        view, arguments, ListEnd.parse(arguments.get(3)), ListEnd.parse(arguments.get(4)));
  }

  static Reply brpoplpush(SegmentView view, List<byte[]> arguments) {
    return blockingMove(view, arguments, ListEnd.RIGHT, ListEnd.LEFT);
  }

  private static Reply blockingMove(
      SegmentView view, List<byte[]> arguments, ListEnd from, ListEnd to) {
    Effect block = block(view, arguments, List.of(Key.of(arguments.get(1))), arguments.getLast());
    return orBlock(view, move(view, arguments, from, to), block);
  }

  private static Reply move(SegmentView view, List<byte[]> arguments, ListEnd from, ListEnd to) {
    ListValue source = ListValue.open(view, Key.of(arguments.get(1)));
    if (source.size() == 0) {
      return Reply.NIL;
    }
    if (!view.holds(arguments.get(2))) {
      throw ForeignKey.accessed(arguments.get(2));
    }
    boolean rotates = Arrays.equals(arguments.get(1), arguments.get(2));
    return from.move(source, rotates ? source : ListValue.open(view, Key.of(arguments.get(2))), to);
  }

  private static Effect block(
      SegmentView view, List<byte[]> arguments, List<Key> keys, byte[] timeout) {
    return new Effect.Block(
        keys,
        ValueType.LIST,
        Timeouts.parseSeconds(timeout, view.nowMillis(), view::charge),
        arguments);
  }

  private static Reply orBlock(SegmentView view, Reply reply, Effect block) {
    if (reply.equals(Reply.NIL) || reply.equals(Reply.NIL_ARRAY)) {
      view.emit(block);
    }
    return reply;
  }
}
