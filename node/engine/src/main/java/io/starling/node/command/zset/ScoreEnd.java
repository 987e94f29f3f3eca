package io.starling.node.command.zset;

import io.starling.node.command.Effect;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.MultiPop;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.argument.Timeouts;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** An end of a sorted set, and the commands that pop from it. */
enum ScoreEnd {
  MIN("zpopmin"),
  MAX("zpopmax");

  private final String event;

  ScoreEnd(String event) {
    this.event = event;
  }

  /** ZPOPMIN and ZPOPMAX. */
  Reply pop(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() > 3) {
      throw RefusedException.syntaxError();
    }
    boolean counted = arguments.size() == 3;
    long count = counted ? Integers.parseCount(arguments.get(2)) : 1;
    Reply.Aggregate popped = take(view, Key.of(arguments.get(1)), count);
    return counted ? popped : popped.basic();
  }

  /** BZPOPMIN and BZPOPMAX. */
  Reply blockingPop(SegmentView view, List<byte[]> arguments) {
    long timeoutMillis = Timeouts.parseSeconds(arguments.getLast(), view.nowMillis(), view::charge);
    List<Key> keys = arguments.subList(1, arguments.size() - 1).stream().map(Key::of).toList();
    for (Key key : keys) {
      List<Reply> popped = take(view, key, 1).items();
      if (!popped.isEmpty()) {
        return Reply.array(new Reply.Bulk(key.bytes()), popped.get(0), popped.get(1));
      }
    }
    view.emit(new Effect.Block(keys, ValueType.ZSET, timeoutMillis, arguments));
    return Reply.NIL_ARRAY;
  }

  static Reply zmpop(SegmentView view, List<byte[]> arguments) {
    return popFirst(view, MultiPop.parse(arguments, 1, "min", "max"));
  }

  static Reply bzmpop(SegmentView view, List<byte[]> arguments) {
    MultiPop pop = MultiPop.parse(arguments, 2, "min", "max");
    long timeoutMillis = Timeouts.parseSeconds(arguments.get(1), view.nowMillis(), view::charge);
    Reply reply = popFirst(view, pop);
    if (reply.equals(Reply.NIL_ARRAY)) {
      view.emit(new Effect.Block(pop.keys(), ValueType.ZSET, timeoutMillis, arguments));
    }
    return reply;
  }

  private static Reply popFirst(SegmentView view, MultiPop pop) {
    for (Key key : pop.keys()) {
      Reply.Aggregate popped = (pop.low() ? MIN : MAX).take(view, key, pop.count());
      if (!popped.items().isEmpty()) {
        return Reply.array(new Reply.Bulk(key.bytes()), popped.nested());
      }
    }
    return Reply.NIL_ARRAY;
  }

  private Reply.Aggregate take(SegmentView view, Key key, long wanted) {
    SortedSetValue set = SortedSetValue.open(view, key);
    int count = (int) Math.min(wanted, set.size());
    RankRange ranks = new RankRange(this == MIN ? 0 : set.size() - count, count);
    ScoredReply reply = new ScoredReply(view, true, count);
    set.forEach(ranks, this == MAX, reply::add);
    set.removeAndSave(view, ranks, event);
    return reply.toTuples();
  }
}
