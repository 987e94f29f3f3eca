package io.starling.node.command.zset;

import io.starling.node.command.bulk.ItemBuffer;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeEditor;

/** Fills an empty sorted set with distinct members in ascending order, a page at a time. */
public final class SortedSetWriter {
  private final SortedSetValue set;
  private final TreeEditor order;
  private final DictionaryBatch index;
  private byte[] previous = Tree.EMPTY;

  SortedSetWriter(SortedSetValue set) {
    this.set = set;
    this.order = new TreeEditor(set.order());
    this.index = new DictionaryBatch(set.index().dictionary());
  }

  /** Fills an empty set with distinct members in any order. */
  public static void fill(SortedSetValue set, ItemBuffer members) {
    SortedSetWriter writer = new SortedSetWriter(set);
    members
        .byScore(/* descending= */ false)
        .forEach(index -> writer.add(members.bytes(index), members.score(index)));
    writer.finish();
  }

  void add(byte[] member, double score) {
    byte[] key = OrderKeys.of(score, member);
    if (set.isLarge()) {
      order.put(key, Tree.EMPTY);
      set.index().append(previous, key, index);
    } else {
      set.add(member, score);
    }
    previous = key;
  }

  void finish() {
    order.finish();
    index.finish();
  }
}
