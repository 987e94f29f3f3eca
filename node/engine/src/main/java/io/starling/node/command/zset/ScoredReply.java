package io.starling.node.command.zset;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.reply.Reply;

/** Collects members for a reply, with or without their scores. */
final class ScoredReply {
  private final ReplyList items;
  private final SegmentView view;
  private final boolean withScores;

  /**
   * @param count of the members that will be added at least
   */
  ScoredReply(SegmentView view, boolean withScores, long count) {
    this.items = new ReplyList(view, withScores ? 2 * count : count);
    this.view = view;
    this.withScores = withScores;
  }

  /** A score, or nil for NaN. */
  static Reply scoreOrNil(SegmentView view, double score) {
    view.charge(Doubles.formatUnits(score));
    return Double.isNaN(score) ? Reply.NIL : Doubles.reply(score);
  }

  void add(byte[] member, double score) {
    items.add(member);
    if (withScores) {
      view.charge(Doubles.formatUnits(score));
      Reply.Scalar text = Doubles.reply(score);
      items.add(text, text.text().length);
    }
  }

  Reply toReply() {
    return withScores ? toTuples() : items.toArray();
  }

  Reply.Aggregate toTuples() {
    return items.to(Reply.Aggregate.Kind.TUPLES);
  }
}
