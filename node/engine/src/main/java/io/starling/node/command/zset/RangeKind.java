package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/** The three ways to name consecutive members. Each is resolved to ranks in logarithmic time. */
enum RangeKind {
  RANK("zremrangebyrank"),
  SCORE("zremrangebyscore"),
  LEX("zremrangebylex");

  /** Bounds that have been read, and are yet to be looked up. */
  @FunctionalInterface
  interface Bounds {
    RankRange in(SortedSetValue set);
  }

  private final String removalEvent;

  RangeKind(String removalEvent) {
    this.removalEvent = removalEvent;
  }

  /** ZCOUNT and ZLEXCOUNT. */
  Reply count(SegmentView view, List<byte[]> arguments) {
    Bounds bounds = parse(view, arguments.get(2), arguments.get(3));
    return Reply.number(bounds.in(SortedSetValue.read(view, Key.of(arguments.get(1)))).count());
  }

  /** ZREMRANGEBYRANK, ZREMRANGEBYSCORE and ZREMRANGEBYLEX. */
  Reply remove(SegmentView view, List<byte[]> arguments) {
    Bounds bounds = parse(view, arguments.get(2), arguments.get(3));
    SortedSetValue set = SortedSetValue.open(view, Key.of(arguments.get(1)));
    RankRange ranks = bounds.in(set);
    set.removeAndSave(view, ranks, removalEvent);
    return Reply.number(ranks.count());
  }

  Bounds parse(SegmentView view, byte[] min, byte[] max) {
    view.charge((long) Doubles.parseUnits(min) + Doubles.parseUnits(max));
    return switch (this) {
      case RANK -> indexes(Integers.parse(min), Integers.parse(max));
      case SCORE -> between(scoreBound(min, false), scoreBound(max, true));
      case LEX -> between(lexBound(min, false), lexBound(max, true));
    };
  }

  private static Bounds indexes(long start, long stop) {
    return set -> RankRange.of(start, stop, set.size());
  }

  private static Bounds between(
      ToIntFunction<SortedSetValue> start, ToIntFunction<SortedSetValue> end) {
    return set -> {
      int first = start.applyAsInt(set);
      return new RankRange(first, Math.max(0, end.applyAsInt(set) - first));
    };
  }

  private static ToIntFunction<SortedSetValue> scoreBound(byte[] text, boolean upper) {
    boolean exclusive = text.length > 0 && text[0] == '(';
    double score = Doubles.parseLenient(text, exclusive ? 1 : 0, "min or max is not a float");
    return set -> set.rankOf(OrderKeys.bound(score, upper != exclusive));
  }

  private static ToIntFunction<SortedSetValue> lexBound(byte[] text, boolean upper) {
    if (Ascii.spells(text, "-")) {
      return set -> 0;
    }
    if (Ascii.spells(text, "+")) {
      return SortedSetValue::size;
    }
    if (text.length == 0 || (text[0] != '(' && text[0] != '[')) {
      throw new RefusedException("min or max not valid string range item");
    }
    // Appending a zero byte gives the next possible member.
    boolean above = upper == (text[0] == '[');
    byte[] member = Arrays.copyOfRange(text, 1, text.length + (above ? 1 : 0));
    return set -> membersBelow(set, member);
  }

  /** Also right for unequal scores, provided that the members ascend with them. */
  private static int membersBelow(SortedSetValue set, byte[] member) {
    int low = 0;
    int high = set.size();
    if (high > 0) {
      double score = OrderKeys.score(set.orderKeyAt(0));
      if (score == OrderKeys.score(set.orderKeyAt(high - 1))) {
        return set.rankOf(OrderKeys.of(score, member));
      }
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(OrderKeys.member(set.orderKeyAt(middle)), member) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
