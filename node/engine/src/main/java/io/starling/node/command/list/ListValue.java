package io.starling.node.command.list;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Sequence;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.Consumer;

/** A list, opened for one command: a {@link Sequence}. A missing key is an empty list. */
public final class ListValue {
  private final PagedValue value;
  private final Sequence elements;

  public ListValue(PagedValue value) {
    this.value = value;
    this.elements = new Sequence(value);
  }

  static ListValue open(SegmentView view, Key key) {
    return new ListValue(PagedValue.openOrEmpty(view, key, ValueType.LIST));
  }

  public int size() {
    return elements.size();
  }

  byte[] get(int index) {
    return elements.get(index);
  }

  void set(int index, byte[] element) {
    elements.set(index, element);
  }

  public void insert(int index, byte[] element) {
    elements.insert(index, element);
  }

  byte[] remove(int index) {
    return elements.remove(index);
  }

  void removeRange(int first, int count) {
    elements.removeRange(first, count);
  }

  public void forEach(RankRange range, Consumer<byte[]> visitor) {
    elements.forEach(range.first(), range.count(), visitor);
  }

  /**
   * The indexes of an element, nearest to an end first.
   *
   * @param lengthMax how many elements to compare at most
   */
  List<Integer> indexesOf(byte[] element, ListEnd from, long countMax, long lengthMax) {
    return elements.ranksOf(element, from == ListEnd.LEFT, countMax, lengthMax);
  }

  /** An index that counts from the tail if negative; -1 if there is no such element. */
  int resolve(long index) {
    return index < -size() || index >= size() ? -1 : Math.floorMod(index, size());
  }

  /** Saves the list, or deletes it if it is empty, and emits the event. */
  public void save(String event) {
    value.saveOrDelete(EventClass.LIST, event);
  }
}
