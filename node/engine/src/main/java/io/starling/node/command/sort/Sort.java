package io.starling.node.command.sort;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.list.ListValue;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One evaluation of SORT. ALPHA compares bytes, as Redis does in the C locale. */
final class Sort {
  private static final String NOT_A_NUMBER = "One or more scores can't be converted into double";

  /** Lets one command hold at most 64 MB of elements and weights. */
  private static final int HELD_BYTES_PER_UNIT = 32;

  private static final int COMPARISONS_PER_UNIT = 3;

  private record Item(byte[] element, double score, byte @Nullable [] text) {}

  private final SegmentView view;
  private final SortOptions options;
  private final int segment;

  private Sort(SegmentView view, List<byte[]> arguments, boolean mayStore) {
    this.view = view;
    this.options = SortOptions.parse(arguments, mayStore);
    this.segment = view.services().layout().segmentOfKey(arguments.get(1));
  }

  static Reply sort(SegmentView view, List<byte[]> arguments) {
    return new Sort(view, arguments, /* mayStore= */ true).evaluate(arguments);
  }

  static Reply sortReadOnly(SegmentView view, List<byte[]> arguments) {
    return new Sort(view, arguments, /* mayStore= */ false).evaluate(arguments);
  }

  static long unitsOf(byte @Nullable [] held) {
    return 1L + (held == null ? 0 : held.length / HELD_BYTES_PER_UNIT);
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
    List<byte[]> elements = head == null ? List.of() : select(key, head);
    byte[] store = options.store();
    if (store == null) {
      ReplyList reply = new ReplyList(view);
      output(elements, reply::add);
      return reply.toArray();
    }
    ListValue list = new ListValue(PagedValue.replacing(view, Key.of(store), ValueType.LIST));
    output(elements, value -> list.insert(list.size(), value == null ? new byte[0] : value));
    list.save("sortstore");
    return Reply.number(list.size());
  }

  /** The elements within the limit, in their final order. */
  private List<byte[]> select(Key key, Entry head) {
    List<byte[]> elements = new ArrayList<>();
    Consumer<byte[]> collect =
        element -> {
          view.charge(unitsOf(element));
          elements.add(element);
        };
    switch (head.header().type()) {
      case LIST -> {
        ListValue list = new ListValue(PagedValue.of(view, key, head));
        list.forEach(ranksToRead(list.size()), collect);
      }
      case ZSET -> {
        SortedSetValue set = new SortedSetValue(PagedValue.of(view, key, head));
        set.forEach(
            ranksToRead(set.size()),
            /* reverse= */ false,
            (member, score) -> collect.accept(member));
      }
      case SET -> {
        // A set has no order to keep. Scripts and STORE rely on getting the alphabetic one.
        new Dictionary(PagedValue.of(view, key, head)).forEachKey(collect);
        return sorted(elements, options.alphabetic() || options.keepsOrder());
      }
      case STRING, HASH, STREAM, PAGE, SYSTEM -> throw RefusedException.wrongType();
    }
    if (options.keepsOrder()) {
      return options.descending() ? elements.reversed() : elements;
    }
    return sorted(elements, options.alphabetic());
  }

  private RankRange ranksToRead(int size) {
    if (!options.keepsOrder()) {
      return new RankRange(0, size);
    }
    RankRange limit = options.limit(size);
    return options.descending()
        ? new RankRange(size - limit.first() - limit.count(), limit.count())
        : limit;
  }

  private List<byte[]> sorted(List<byte[]> elements, boolean alphabetic) {
    int depth = Integer.SIZE - Integer.numberOfLeadingZeros(elements.size());
    view.charge((long) elements.size() * depth / COMPARISONS_PER_UNIT);
    List<Item> items = new ArrayList<>(elements.size());
    elements.forEach(element -> items.add(weigh(element, alphabetic)));
    Comparator<Item> ascending = Sort::compare;
    items.sort(options.descending() ? ascending.reversed() : ascending);
    RankRange limit = options.limit(items.size());
    return items.subList(limit.first(), limit.first() + limit.count()).stream()
        .map(Item::element)
        .toList();
  }

  private Item weigh(byte[] element, boolean alphabetic) {
    LookupPattern by = options.by();
    byte[] weight = by == null ? element : by.lookUp(view, segment, element);
    view.charge(unitsOf(weight));
    if (alphabetic) {
      return new Item(element, 0, weight);
    }
    return new Item(
        element, weight == null ? 0 : Doubles.parseLenient(weight, 0, NOT_A_NUMBER), element);
  }

  /** A missing text comes first, and the two zeros are equal. */
  private static int compare(Item one, Item other) {
    return one.score == other.score
        ? Arrays.compareUnsigned(one.text, other.text)
        : Double.compare(one.score, other.score);
  }

  private interface Output {
    void add(byte @Nullable [] value);
  }

  private void output(List<byte[]> elements, Output output) {
    for (byte[] element : elements) {
      if (options.gets().isEmpty()) {
        output.add(element);
      }
      for (LookupPattern get : options.gets()) {
        byte[] value = get.lookUp(view, segment, element);
        view.charge(unitsOf(value));
        output.add(value);
      }
    }
  }
}
