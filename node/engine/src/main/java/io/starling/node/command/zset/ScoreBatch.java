package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.bulk.SortedIndexes;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.paged.TreeEditor;
import java.util.function.IntFunction;

/**
 * Changes many members of a large sorted set: first in the order of the index, then in that of the
 * scores. It maintains no locators.
 */
final class ScoreBatch {
  /** Decides on each member. NaN stands for a member that is absent. */
  @FunctionalInterface
  interface Rule {
    double newScore(int position, double old);
  }

  private final MemberIndex index;
  private final TreeEditor indexEditor;
  private final TreeBatch order;

  private ScoreBatch(SortedSetValue set) {
    this.index = set.index();
    this.indexEditor = new TreeEditor(index.dictionary().tree());
    this.order = new TreeBatch(set.order());
  }

  /** A member that is named twice is decided in the order of its positions. */
  static void apply(SortedSetValue set, int count, IntFunction<byte[]> members, Rule rule) {
    ScoreBatch batch = new ScoreBatch(set);
    SegmentView view = batch.index.dictionary().value().view();
    view.expectWork(2 * TreeBatch.CHANGE_UNITS * count);
    new SortedIndexes(
            view,
            count,
            position ->
                Integer.toUnsignedLong(
                    Dictionary.hashOf(batch.index.keyOf(members.apply(position)))),
            (one, other) -> 0)
        .forEach(position -> batch.change(members.apply(position), position, rule));
    batch.indexEditor.finish();
    batch.order.finish();
  }

  private void change(byte[] member, int position, Rule rule) {
    byte[] key = index.dictionary().hashed(index.keyOf(member));
    byte[] stored = indexEditor.get(key);
    double old = stored == null ? Double.NaN : OrderKeys.score(stored);
    double score = rule.newScore(position, old);
    if (score == old) {
      return;
    }
    if (stored != null) {
      order.remove(OrderKeys.of(old, member));
    }
    if (Double.isNaN(score)) {
      indexEditor.remove(key);
    } else {
      byte[] orderKey = OrderKeys.of(score, member);
      order.put(orderKey, Tree.EMPTY);
      indexEditor.put(key, MemberIndex.locator(Tree.EMPTY, orderKey));
    }
  }
}
