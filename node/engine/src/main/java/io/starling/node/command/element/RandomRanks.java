package io.starling.node.command.element;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/**
 * The random choice of HRANDFIELD, SRANDMEMBER and ZRANDMEMBER.
 *
 * @param count of distinct elements; if negative, of elements that may repeat
 */
public record RandomRanks(long count, boolean withValues) {
  /** So many distinct elements are drawn one by one. */
  public static final int FEW = 1_024;

  /** The shortest string in a reply. */
  private static final int ITEM_BYTES_MIN = 6;

  /** Up to so many ranks for each wanted one, all of them are considered in turn. */
  private static final int DENSE_RATIO = 16;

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

  /**
   * Draws ranks below {@code size}. If all are asked for, they come in order.
   *
   * @param mayAscend whether many distinct ranks may come in order, because that is the order of a
   *     hash
   */
  public void forEach(SegmentView view, int size, boolean mayAscend, IntConsumer visitor) {
    long draws = size == 0 ? 0 : count < 0 ? -count : Math.min(count, size);
    view.charge(Math.min(draws, Integer.MAX_VALUE));
    view.checkReply(Math.min(draws, Long.MAX_VALUE / ITEM_BYTES_MIN) * ITEM_BYTES_MIN);
    if (count < 0 || count >= size) {
      for (long i = 0; i < draws; i++) {
        visitor.accept(count < 0 ? view.random().nextInt(size) : (int) i);
      }
    } else if (draws <= FEW) {
      drawFew(view.random(), size, (int) draws, visitor);
    } else {
      int[] ranks = ascending(view, size, (int) draws);
      for (int i = 0; i < ranks.length; i++) {
        int drawn = mayAscend ? i : view.random().nextInt(i, ranks.length);
        visitor.accept(ranks[drawn]);
        ranks[drawn] = ranks[i];
      }
    }
  }

  /** A Fisher-Yates shuffle that stores only the displaced ranks. */
  private static void drawFew(RandomGenerator random, int size, int count, IntConsumer visitor) {
    Map<Integer, Integer> displaced = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      int drawn = random.nextInt(i, size);
      visitor.accept(displaced.getOrDefault(drawn, drawn));
      displaced.put(drawn, displaced.getOrDefault(i, i));
    }
  }

  /** So many distinct ranks below {@code size}, in order. Each such choice is equally likely. */
  public static int[] ascending(SegmentView view, int size, int count) {
    view.hold((long) Integer.BYTES * count);
    RandomGenerator random = view.random();
    int[] ranks = new int[count];
    if (size / DENSE_RATIO <= count) {
      for (int rank = 0, found = 0; found < count; rank++) {
        if (random.nextInt(size - rank) < count - found) {
          view.charge(1);
          ranks[found++] = rank;
        }
      }
      return ranks;
    }
    // Each round draws again for the duplicates, which are fewer than one in sixteen.
    for (int found = 0; found < count; ) {
      view.charge(count - found);
      for (int i = found; i < count; i++) {
        ranks[i] = random.nextInt(size);
      }
      Arrays.sort(ranks);
      found = 1;
      for (int i = 1; i < count; i++) {
        if (ranks[i] != ranks[found - 1]) {
          ranks[found++] = ranks[i];
        }
      }
    }
    return ranks;
  }

  /** The reply, from elements that are each followed by their value if that was asked for. */
  public Reply reply(ReplyList items) {
    return withValues ? items.to(Reply.Aggregate.Kind.TUPLES) : items.toArray();
  }
}
