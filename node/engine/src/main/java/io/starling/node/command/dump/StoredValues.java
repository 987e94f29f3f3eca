package io.starling.node.command.dump;

import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.hash.HashValue;
import io.starling.node.command.list.ListValue;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.node.command.string.StringValue;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StringRange;
import io.starling.storage.entry.CompressedString;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Visits a stored value part by part, with all counts, in memory that does not depend on its size.
 */
public final class StoredValues {
  private StoredValues() {}

  /**
   * Visits a value on any thread, without a work limit. The pages are only read, and must be of the
   * same instant as the head.
   */
  public static void visit(Entry head, Pages pages, Consumer<ValuePart> visitor) {
    visit(head, pages, bytes -> {}, visitor);
  }

  /**
   * @param holds is told before much heap is taken, as {@link SegmentView#hold} is
   */
  public static void visit(
      Entry head, Pages pages, LongConsumer holds, Consumer<ValuePart> visitor) {
    Entry expanded = CompressedString.expand(head);
    visit(new DetachedView(expanded, pages, holds), Key.of(Tree.EMPTY), expanded, visitor);
  }

  /** Visits a head that the view has returned for this key, within the limits of the request. */
  public static void visit(SegmentView view, Key key, Entry head, Consumer<ValuePart> visitor) {

    ValueType type = head.header().type();
    switch (type) {
      case STRING -> {
        if (head.header().isPaged()) {
          pagedString(StringValue.open(view, key), visitor);
        } else {
          visitor.accept(new Start(type, head.value().length));
          visitor.accept(new StringRange(0, head.value()));
        }
      }
      case LIST -> list(new ListValue(PagedValue.of(view, key, head)), visitor);
      case HASH -> HashValue.export(PagedValue.of(view, key, head), visitor);
      case SET -> set(new Dictionary(PagedValue.of(view, key, head)), visitor);
      case ZSET -> sortedSet(new SortedSetValue(PagedValue.of(view, key, head)), visitor);
      case STREAM -> new StoredStream(StreamValue.openOrEmpty(view, key), visitor).visit();
      case PAGE, SYSTEM -> throw new IllegalArgumentException("not a client's value: " + type);
    }
  }

  private static void pagedString(StringValue string, Consumer<ValuePart> visitor) {
    int length = string.length();
    visitor.accept(new Start(ValueType.STRING, length));
    for (int at = 0; at < length; at += StringRange.BYTES) {
      visitor.accept(
          new StringRange(at, string.read(at, Math.min(StringRange.BYTES, length - at))));
    }
  }

  private static void list(ListValue list, Consumer<ValuePart> visitor) {
    visitor.accept(new Start(ValueType.LIST, list.size()));
    list.forEach(new RankRange(0, list.size()), bytes -> visitor.accept(new Element(bytes)));
  }

  private static void sortedSet(SortedSetValue set, Consumer<ValuePart> visitor) {
    visitor.accept(new Start(ValueType.ZSET, set.size()));
    set.forEach((member, score) -> visitor.accept(new Scored(member, score)));
  }

  private static void set(Dictionary members, Consumer<ValuePart> visitor) {
    visitor.accept(new Start(ValueType.SET, members.size()));
    members.forEachKey(member -> visitor.accept(new Element(member)));
  }
}
