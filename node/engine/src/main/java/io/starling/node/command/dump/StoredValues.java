package io.starling.node.command.dump;

import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.command.list.ListValue;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.node.command.string.StringValue;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StringRange;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
    visit(new DetachedView(head, pages), Key.of(Tree.EMPTY), head, visitor);
  }

  /** Visits a head that the view has returned for this key, within the limits of the request. */
  public static void visit(SegmentView view, Key key, Entry head, Consumer<ValuePart> visitor) {
    Supplier<PagedValue> paged = () -> PagedValue.of(view, key, head);
    ValueType type = head.header().type();
    switch (type) {
      case STRING -> {
        if (head.header().isPaged()) {
          pagedString(new Walk<>(() -> StringValue.open(view, key), visitor));
        } else {
          visitor.accept(new Start(type, head.value().length));
          visitor.accept(new StringRange(0, head.value()));
        }
      }
      case LIST -> list(new Walk<>(() -> new ListValue(paged.get()), visitor));
      case SET, HASH -> dictionary(type, new Walk<>(() -> new Dictionary(paged.get()), visitor));
      case ZSET -> sortedSet(new Walk<>(() -> new SortedSetValue(paged.get()), visitor));
      case STREAM ->
          new StoredStream(new Walk<>(() -> StreamValue.openOrEmpty(view, key), visitor)).visit();
      case PAGE, SYSTEM -> throw new IllegalArgumentException("not a client's value: " + type);
    }
  }

  private static void pagedString(Walk<StringValue> walk) {
    int length = walk.value().length();
    walk.emit(new Start(ValueType.STRING, length));
    for (int at = 0; at < length; at += StringRange.BYTES) {
      walk.emit(
          new StringRange(at, walk.value().read(at, Math.min(StringRange.BYTES, length - at))));
    }
  }

  private static void list(Walk<ListValue> walk) {
    walk.collection(
        ValueType.LIST,
        ListValue::size,
        (list, ranks) -> list.forEach(ranks, bytes -> walk.emit(new Element(bytes))));
  }

  private static void sortedSet(Walk<SortedSetValue> walk) {
    walk.collection(
        ValueType.ZSET,
        SortedSetValue::size,
        (set, ranks) ->
            set.forEach(ranks, false, (member, score) -> walk.emit(new Scored(member, score))));
  }

  private static void dictionary(ValueType type, Walk<Dictionary> walk) {
    walk.collection(
        type,
        Dictionary::size,
        (items, ranks) -> {
          Cursor item = items.at(ranks.first());
          for (int i = 0; i < ranks.count(); i++, item.next()) {
            byte[] name = items.keyAt(item);
            walk.emit(
                type == ValueType.SET ? new Element(name) : new HashField(name, item.value()));
          }
        });
  }
}
