package io.starling.node.command.element;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * The random choice of HRANDFIELD, SRANDMEMBER and ZRANDMEMBER.
 *
 * @param count of distinct elements; if negative, of elements that may repeat
 */
public record RandomRanks(long count, boolean withValues) {
  /** Reads {@code key count [option]}, where the option is WITHVALUES or WITHSCORES. */
  public static RandomRanks parse(List<byte[]> arguments, String option) {
    long count = Integers.parseNegatable(arguments.get(2));
    boolean withValues = arguments.size() == 4 && Ascii.spells(arguments.get(3), option);
    if (arguments.size() > 3 && !withValues) {
      throw RefusedException.syntaxError();
    }
    if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
      throw new RefusedException("value is out of range");
    }
    return new RandomRanks(count, withValues);
  }

  /** Draws ranks below {@code size}. If all are asked for, they come in order. */
  public void forEach(SegmentView view, int size, IntConsumer visitor) {
    long draws = size == 0 ? 0 : count < 0 ? -count : Math.min(count, size);
    // A Fisher-Yates shuffle that stores only the displaced ranks.
    Map<Integer, Integer> displaced = new LinkedHashMap<>();
    view.charge(Math.min(draws, Integer.MAX_VALUE));
    for (int i = 0; i < (int) draws; i++) {
      if (count < 0 || count >= size) {
        visitor.accept(count < 0 ? view.random().nextInt(size) : i);
      } else {
        int drawn = view.random().nextInt(i, size);
        visitor.accept(displaced.getOrDefault(drawn, drawn));
        displaced.put(drawn, displaced.getOrDefault(i, i));
      }
    }
  }

  /** The reply, from elements that are each followed by their value if that was asked for. */
  public Reply reply(ReplyList items) {
    return withValues ? items.to(Reply.Aggregate.Kind.TUPLES) : items.toArray();
  }
}
