package io.starling.node.command.sort;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.ItemBuffer;
import io.starling.node.command.bulk.SortedIndexes;
import io.starling.node.command.list.ListValue;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One evaluation of SORT. ALPHA compares bytes, as Redis does in the C locale. */
final class Sort {
  private static final String NOT_A_NUMBER = "One or more scores can't be converted into double";

  private static final long ELEMENT_UNITS = 6;
  private static final int BYTES_PER_UNIT = 32;

  /** In place of the length of a text that BY does not find. */
  private static final int NO_TEXT = -1;

  private final SegmentView view;
  private final SortOptions options;

  private Sort(SegmentView view, List<byte[]> arguments, boolean mayStore) {
    this.view = view;
    this.options = SortOptions.parse(arguments, mayStore);
  }

  static Reply sort(SegmentView view, List<byte[]> arguments) {
    return new Sort(view, arguments, /* mayStore= */ true).evaluate(arguments);
  }

  static Reply sortReadOnly(SegmentView view, List<byte[]> arguments) {
    return new Sort(view, arguments, /* mayStore= */ false).evaluate(arguments);
  }

  static long unitsOf(byte @Nullable [] held) {
    return 1L + (held == null ? 0 : held.length / BYTES_PER_UNIT);
  }

  private Reply evaluate(List<byte[]> arguments) {
    if (options.patternOption() != null
        && !view.services().mayReadAllKeys(view.context().user(), arguments, view::charge)) {
      throw new RefusedException(
          options.patternOption() + " option of SORT denied due to insufficient ACL permissions.");
    }
    Key key = Key.of(arguments.get(1));
    Entry head = view.get(key);
    view.countLookup(head != null);

    byte[] store = options.store();
    if (store == null) {
      ReplyList reply = new ReplyList(view);
      select(key, head, element -> output(element, reply::add));
      return reply.toArray();
    }
    ListValue list = new ListValue(PagedValue.replacing(view, Key.of(store), ValueType.LIST));
    select(
        key,
        head,
        element ->
            output(
                element, value -> list.insert(list.size(), value == null ? new byte[0] : value)));
    list.save("sortstore");
    return Reply.number(list.size());
  }

  /** Visits the elements within the limit, in their final order. */
  private void select(Key key, @Nullable Entry head, Consumer<byte[]> visitor) {
    if (head == null) {
      return;
    }
    ValueType type = head.header().type();
    if (type != ValueType.LIST && type != ValueType.ZSET && type != ValueType.SET) {
      throw RefusedException.wrongType();
    }
    PagedValue value = PagedValue.of(view, key, head);
    ItemBuffer items = new ItemBuffer(view);
    RankRange limit = options.limit(value.size());
    if (options.keepsOrder() && type != ValueType.SET) {
      int first =
          options.descending() ? value.size() - limit.first() - limit.count() : limit.first();
      read(
          type, value, new RankRange(first, limit.count()), element -> items.addScored(element, 0));
      for (int i = 0; i < items.size(); i++) {
        visitor.accept(items.bytes(options.descending() ? items.size() - 1 - i : i));
      }
      return;
    }
    // A set has no order to keep. Scripts and STORE rely on getting the alphabetic one.
    boolean alphabetic = options.alphabetic() || options.keepsOrder();
    read(type, value, new RankRange(0, value.size()), element -> weigh(element, alphabetic, items));
    boolean hasTexts = alphabetic && options.by() != null;
    (alphabetic ? byText(items) : items.byScore(options.descending()))
        .forEach(
            limit.first(),
            limit.count(),
            index ->
                visitor.accept(
                    items.bytes(
                        index, hasTexts ? textLength(items, index) : 0, items.length(index))));
  }

  /** Of a set it reads all. */
  private void read(ValueType type, PagedValue value, RankRange ranks, Consumer<byte[]> visitor) {
    view.expectWork(ELEMENT_UNITS * ranks.count());
    if (type == ValueType.LIST) {
      new ListValue(value).forEach(ranks, visitor);
    } else if (type == ValueType.ZSET) {
      new SortedSetValue(value)
          .forEach(ranks, /* reverse= */ false, (member, score) -> visitor.accept(member));
    } else {
      new Dictionary(value).forEachKey(visitor);
    }
  }

  /** Adds an element with its score, or with the length of its text. A text of BY precedes it. */
  private void weigh(byte[] element, boolean alphabetic, ItemBuffer items) {
    LookupPattern by = options.by();
    byte[] weight = by == null ? element : by.lookUp(view, element);
    view.charge(unitsOf(weight));
    if (!alphabetic) {
      items.addScored(element, weight == null ? 0 : Doubles.parseLenient(weight, 0, NOT_A_NUMBER));
    } else if (weight == null) {
      items.add(Tree.EMPTY, element, NO_TEXT);
    } else {
      items.add(by == null ? Tree.EMPTY : weight, element, weight.length);
    }
  }

  private SortedIndexes byText(ItemBuffer items) {
    boolean descending = options.descending();
    return new SortedIndexes(
        view,
        items.size(),
        index -> items.prefix(index, textLength(items, index)) ^ (descending ? -1 : 0),
        (one, other) ->
            descending ? compareTexts(items, other, one) : compareTexts(items, one, other));
  }

  /** A missing text comes first. */
  private static int compareTexts(ItemBuffer items, int one, int other) {
    int order = items.compare(one, textLength(items, one), other, textLength(items, other));
    return order != 0 ? order : Long.compare(items.number(one), items.number(other));
  }

  private static int textLength(ItemBuffer items, int index) {
    return (int) Math.max(0, items.number(index));
  }

  private interface Output {
    void add(byte @Nullable [] value);
  }

  private void output(byte[] element, Output output) {
    if (options.gets().isEmpty()) {
      view.charge(1);
      output.add(element);
    }
    for (LookupPattern get : options.gets()) {
      byte[] value = get.lookUp(view, element);
      view.charge(unitsOf(value));
      output.add(value);
    }
  }
}
