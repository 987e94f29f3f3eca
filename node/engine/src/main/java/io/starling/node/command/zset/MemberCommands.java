package io.starling.node.command.zset;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.element.ElementScan;
import io.starling.node.command.element.RandomRanks;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** Commands that name members, draw them at random or scan them. */
final class MemberCommands {
  private MemberCommands() {}

  static Reply zcard(SegmentView view, List<byte[]> arguments) {
    return Reply.number(read(view, arguments).size());
  }

  static Reply zscore(SegmentView view, List<byte[]> arguments) {
    return ScoredReply.scoreOrNil(view, read(view, arguments).score(arguments.get(2)));
  }

  static Reply zmscore(SegmentView view, List<byte[]> arguments) {
    SortedSetValue set = read(view, arguments);
    ReplyList scores = new ReplyList(view);
    for (byte[] member : arguments.subList(2, arguments.size())) {
      scores.addChecked(ScoredReply.scoreOrNil(view, set.score(member)));
    }
    return scores.toArray();
  }

  static Reply zrank(SegmentView view, List<byte[]> arguments) {
    return rank(view, arguments, false);
  }

  static Reply zrevrank(SegmentView view, List<byte[]> arguments) {
    return rank(view, arguments, true);
  }

  private static Reply rank(SegmentView view, List<byte[]> arguments, boolean reverse) {
    if (arguments.size() > 4) {
      throw new RefusedException(
          CommandErrors.wrongArgumentCountText(reverse ? "zrevrank" : "zrank"));
    }
    boolean withScore = arguments.size() == 4;
    if (withScore && !Ascii.spells(arguments.get(3), "withscore")) {
      throw RefusedException.syntaxError();
    }
    SortedSetValue set = read(view, arguments);
    byte[] member = arguments.get(2);
    double score = set.score(member);
    if (Double.isNaN(score)) {
      return withScore ? Reply.NIL_ARRAY : Reply.NIL;
    }
    int below = set.rankOf(OrderKeys.of(score, member));
    Reply rank = Reply.number(reverse ? set.size() - 1 - below : below);
    return withScore ? Reply.array(rank, ScoredReply.scoreOrNil(view, score)) : rank;
  }

  static Reply zrem(SegmentView view, List<byte[]> arguments) {
    SortedSetValue set = SortedSetValue.open(view, Key.of(arguments.get(1)));
    int before = set.size();
    set.removeAll(arguments.subList(2, arguments.size()));
    if (set.size() < before) {
      set.save(view, "zrem");
    }
    return Reply.number(before - set.size());
  }

  static Reply zrandmember(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() == 2) {
      SortedSetValue set = read(view, arguments);
      return set.size() == 0
          ? Reply.NIL
          : new Reply.Bulk(OrderKeys.member(set.orderKeyAt(view.random().nextInt(set.size()))));
    }
    RandomRanks ranks = RandomRanks.parse(arguments, "withscores");
    SortedSetValue set = read(view, arguments);
    ScoredReply reply = new ScoredReply(view, ranks.withValues(), 0);
    ranks.forEach(
        view,
        set.size(),
        /* mayAscend= */ false,
        rank -> set.forEach(new RankRange(rank, 1), false, reply::add));
    return reply.toReply();
  }

  static Reply zscan(SegmentView view, List<byte[]> arguments) {
    long from = ElementScan.cursor(arguments);
    SortedSetValue set = read(view, arguments);
    return set.size() == 0
        ? ElementScan.empty()
        : set.scan(from, new ElementScan(view, arguments, ValueType.ZSET));
  }

  private static SortedSetValue read(SegmentView view, List<byte[]> arguments) {
    return SortedSetValue.read(view, Key.of(arguments.get(1)));
  }
}
