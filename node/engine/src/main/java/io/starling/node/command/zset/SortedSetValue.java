package io.starling.node.command.zset;

import io.starling.node.command.EventClass;
import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.element.ElementScan;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.paged.TreeSlice;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set, opened for one command: a tree of {@link OrderKeys} and, once the set has outgrown
 * its compact form, a {@link MemberIndex}. A missing key is an empty set.
 */
public final class SortedSetValue implements ScoredMembers {
  private static final int COMPACT_SIZE_MAX = 128;
  private static final int COMPACT_MEMBER_BYTES_MAX = 64;
  private static final int LINEAR_SEARCHES_MAX = 8;

  private final PagedValue value;
  private final Tree order;
  private final MemberIndex index;
  private int linearSearches;

  /** Stands in for the index when one command looks up many members of a compact set. */
  private @Nullable Map<Key, Double> cachedScores;

  public SortedSetValue(PagedValue value) {
    this.value = value;
    this.order = value.tree(1);
    this.index = new MemberIndex(value, order);
  }

  /** Opens a key for a read, which counts as a keyspace hit or miss. */
  public static SortedSetValue read(SegmentView view, Key key) {
    return new SortedSetValue(PagedValue.read(view, key, ValueType.ZSET));
  }

  static SortedSetValue open(SegmentView view, Key key) {
    return new SortedSetValue(PagedValue.openOrEmpty(view, key, ValueType.ZSET));
  }

  /** An empty set that replaces whatever the key holds when it is saved. */
  public static SortedSetValue replacing(SegmentView view, Key key) {
    return new SortedSetValue(PagedValue.replacing(view, key, ValueType.ZSET));
  }

  @Override
  public int size() {
    return order.size();
  }

  /** Whether it has no index by member. */
  public boolean isCompact() {
    return index.isEmpty();
  }

  /** Whether its index is sorted, as batches need it. */
  boolean isLarge() {
    return index.dictionary().isHashed();
  }

  Tree order() {
    return order;
  }

  MemberIndex index() {
    return index;
  }

  /** NaN if it is not a member. */
  @Override
  public double score(byte[] member) {
    if (!isCompact()) {
      return index.score(member);
    }
    if (++linearSearches > LINEAR_SEARCHES_MAX) {
      return cachedScore(member);
    }
    for (Cursor item = order.at(0); item.isValid(); item.next()) {
      byte[] key = item.key();
      if (OrderKeys.hasMember(key, member)) {
        return OrderKeys.score(key);
      }
    }
    return Double.NaN;
  }

  private double cachedScore(byte[] wanted) {
    value.charge(1);
    if (cachedScores == null) {
      Map<Key, Double> scores = new LinkedHashMap<>();
      forEach((member, score) -> scores.put(Key.of(member), score));
      cachedScores = scores;
    }
    return cachedScores.getOrDefault(Key.of(wanted), Double.NaN);
  }

  /** The number of members below a key of {@link OrderKeys}. */
  int rankOf(byte[] orderKey) {
    return order.rankOf(orderKey);
  }

  byte[] orderKeyAt(int rank) {
    return order.at(rank).key();
  }

  /** Visits all members in ascending order. */
  public void forEach(ObjDoubleConsumer<byte[]> visitor) {
    forEach(new RankRange(0, size()), false, visitor);
  }

  /** Visits existing ranks, which count from the lowest score even if visited in reverse. */
  public void forEach(RankRange ranks, boolean reverse, ObjDoubleConsumer<byte[]> visitor) {
    Cursor item = order.at(reverse ? ranks.first() + ranks.count() - 1 : ranks.first());
    for (int i = 0; i < ranks.count(); i++) {
      if (i > 0) {
        item.move(!reverse);
      }
      byte[] key = item.key();
      visitor.accept(OrderKeys.member(key), OrderKeys.score(key));
    }
  }

  @Override
  public void visit(MemberVisitor visitor) {
    visitFrom(Double.NEGATIVE_INFINITY, visitor);
  }

  /** Visits the members with at least this score, in ascending order. */
  public void visitFrom(double score, MemberVisitor visitor) {
    for (Cursor item = order.seek(OrderKeys.bound(score, false)); item.isValid(); item.next()) {
      byte[] key = item.key();
      if (!visitor.visit(OrderKeys.member(key), OrderKeys.score(key))) {
        return;
      }
    }
  }

  /** One step of ZSCAN. A compact set comes whole, in score order. */
  Reply scan(long from, ElementScan scan) {
    ObjDoubleConsumer<byte[]> offer =
        (member, score) -> {
          value.charge(Doubles.formatUnits(score));
          scan.offer(member, () -> Doubles.format(score));
        };
    if (!isCompact()) {
      return scan.reply(index.scan(from, scan, offer));
    }
    forEach(offer);
    return scan.reply(0);
  }

  /** Adds a member that is not in the set. */
  public void add(byte[] member, double score) {
    if (member.length > HeldBytes.STEP) {
      HeldBytes.checkRoom(value.view(), 2L * member.length);
    }
    byte[] key = OrderKeys.of(score, member);
    order.put(key, Tree.EMPTY);
    if (!isCompact()) {
      index.put(key);
    } else if (size() > COMPACT_SIZE_MAX || member.length > COMPACT_MEMBER_BYTES_MAX) {
      cachedScores = null;
      for (Cursor item = order.at(0); item.isValid(); item.next()) {
        index.put(item.key());
      }
    } else if (cachedScores != null) {
      cachedScores.put(Key.of(member), score);
    }
  }

  void changeScore(byte[] member, double from, double to) {
    order.remove(OrderKeys.of(from, member));
    add(member, to);
  }

  void removeAll(List<byte[]> members) {
    if (members.size() >= TreeBatch.WORTHWHILE && isLarge()) {
      ScoreBatch.apply(this, members.size(), members::get, (position, old) -> Double.NaN);
    } else {
      members.forEach(this::remove);
    }
  }

  private void remove(byte[] member) {
    double score = score(member);
    if (Double.isNaN(score)) {
      return;
    }
    order.remove(OrderKeys.of(score, member));
    if (!isCompact()) {
      index.remove(member);
    } else if (cachedScores != null) {
      cachedScores.remove(Key.of(member));
    }
  }

  /** Removes existing ranks as a command's last change. Removing all of them takes O(1). */
  void removeAndSave(SegmentView view, RankRange ranks, String event) {
    if (ranks.count() == 0) {
      return;
    }
    if (ranks.count() == size()) {
      value.delete(EventClass.ZSET, event);
      return;
    }
    List<TreeSlice> kept =
        List.of(
            new TreeSlice(order, 0, ranks.first()),
            TreeSlice.startingAt(order, ranks.first() + ranks.count()));
    if (TreeSlice.isWorthCopying(kept, ranks.count())) {
      successorWith(kept).save(view, event);
      return;
    }
    if (ranks.count() >= TreeBatch.WORTHWHILE && isLarge()) {
      view.expectWork(TreeBatch.CHANGE_UNITS * ranks.count());
      DictionaryBatch batch = new DictionaryBatch(index.dictionary());
      forEach(ranks, false, (member, score) -> batch.remove(index.keyOf(member)));
      batch.finish();
    } else if (!isCompact()) {
      forEach(ranks, false, (member, score) -> index.remove(member));
    }
    order.removeRange(ranks.first(), ranks.count());
    save(view, event);
  }

  private SortedSetValue successorWith(List<TreeSlice> kept) {
    SortedSetValue next = new SortedSetValue(value.successor());
    for (TreeSlice slice : kept) {
      slice.forEach((key, empty) -> {
        next.order.put(key, empty);
        next.index.put(key);
      });
    }
    return next;
  }

  /** Saves the changes and emits the event. An empty set is deleted. */
  public void save(SegmentView view, String event) {
    if (size() == 0) {
      value.saveOrDelete(EventClass.ZSET, event);
    } else {
      value.save();
      view.notify(EventClass.ZSET, event, value.key());
    }
  }
}
