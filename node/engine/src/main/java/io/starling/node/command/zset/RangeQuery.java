package io.starling.node.command.zset;

import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** One ZRANGE or ZRANGESTORE, or an older command that has the kind and direction in its name. */
final class RangeQuery {
  private static final long NO_LIMIT = -1;

  private enum Form {
    ZRANGE,
    STORE,
    FIXED
  }

  private final Form form;
  private RangeKind kind;
  private boolean reverse;
  private boolean withScores;
  private long offset;
  private long limit = NO_LIMIT;

  private RangeQuery(Form form, RangeKind kind, boolean reverse) {
    this.form = form;
    this.kind = kind;
    this.reverse = reverse;
  }

  static Reply zrange(SegmentView view, List<byte[]> arguments) {
    return new RangeQuery(Form.ZRANGE, RangeKind.RANK, false).evaluate(view, arguments);
  }

  static Reply zrangestore(SegmentView view, List<byte[]> arguments) {
    return new RangeQuery(Form.STORE, RangeKind.RANK, false).evaluate(view, arguments);
  }

  static SegmentCommand ascending(RangeKind kind) {
    return (view, arguments) -> new RangeQuery(Form.FIXED, kind, false).evaluate(view, arguments);
  }

  static SegmentCommand descending(RangeKind kind) {
    return (view, arguments) -> new RangeQuery(Form.FIXED, kind, true).evaluate(view, arguments);
  }

  private Reply evaluate(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, form == Form.STORE ? 2 : 1);
    Key key = Key.of(reader.next());
    byte[] from = reader.next();
    byte[] to = reader.next();
    readOptions(reader);
    RangeKind.Bounds bounds =
        reverse && kind != RangeKind.RANK ? kind.parse(view, to, from) : kind.parse(view, from, to);
    SortedSetValue set = SortedSetValue.read(view, key);
    RankRange ranks = select(bounds.in(set), set.size());
    if (form == Form.STORE) {
      SortedSetValue target = SortedSetValue.replacing(view, Key.of(arguments.get(1)));
      view.expectWork(TreeBatch.CHANGE_UNITS * ranks.count());
      SortedSetWriter writer = new SortedSetWriter(target);
      set.forEach(ranks, false, writer::add);
      writer.finish();
      target.save(view, "zrangestore");
      return Reply.number(ranks.count());
    }
    ScoredReply reply = new ScoredReply(view, withScores, ranks.count());
    set.forEach(ranks, reverse, reply::add);
    return reply.toReply();
  }

  private void readOptions(ArgumentReader reader) {
    while (reader.hasNext()) {
      boolean kindIsOpen = form != Form.FIXED && kind == RangeKind.RANK;
      if (form != Form.STORE && reader.take("withscores")) {
        withScores = true;
      } else if (reader.take("limit", 2)) {
        offset = Integers.parse(reader.next());
        limit = Integers.parse(reader.next());
      } else if (form != Form.FIXED && !reverse && reader.take("rev")) {
        reverse = true;
      } else if (kindIsOpen && reader.take("byscore")) {
        kind = RangeKind.SCORE;
      } else if (kindIsOpen && reader.take("bylex")) {
        kind = RangeKind.LEX;
      } else {
        throw RefusedException.syntaxError();
      }
    }
    if (kind == RangeKind.RANK && limit != NO_LIMIT) {
      throw new RefusedException(
          "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    }
    if (kind == RangeKind.LEX && withScores) {
      throw new RefusedException(
          "syntax error, WITHSCORES not supported in combination with BYLEX");
    }
  }

  /** Applies REV and LIMIT. */
  private RankRange select(RankRange ranks, int size) {
    if (kind == RangeKind.RANK) {
      return reverse ? new RankRange(size - ranks.first() - ranks.count(), ranks.count()) : ranks;
    }
    if (offset < 0 || offset >= ranks.count()) {
      return new RankRange(0, 0);
    }
    int available = ranks.count() - (int) offset;
    int count = limit < 0 ? available : (int) Math.min(limit, available);
    return new RankRange(ranks.first() + (reverse ? available - count : (int) offset), count);
  }
}
