package io.starling.node.command.list;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Sequence;
import io.starling.node.command.paged.TreeSlice;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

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

  /** Removes all but a range, saves the list and emits the event. */
  void trimAndSave(RankRange kept, String event) {
    int removed = size() - kept.count();
    if (removed > 0 && kept.count() == 0) {
      value.delete(EventClass.LIST, event);
    } else if (removed > kept.count()
        && TreeSlice.isWorthCopying(elements.slices(kept.first(), kept.count()), removed)) {
      ListValue next = new ListValue(value.successor());
      forEach(kept, element -> next.insert(next.size(), element));
      next.save(event);
    } else {
      elements.removeRange(0, kept.first());
      elements.removeRange(kept.count(), size() - kept.count());
      save(event);
    }
  }

  /** Removes an element at most so many times, nearest to an end first. Returns how often. */
  int removeEqual(byte[] element, ListEnd from, long countMax) {
    return elements.removeEqual(element, from == ListEnd.LEFT, countMax);
  }

  public void forEach(RankRange range, Consumer<byte[]> visitor) {
    elements.forEach(range.first(), range.count(), visitor);
  }

  /** See {@link Sequence#findRanks}. */
  void findIndexes(byte[] element, ListEnd from, long lengthMax, IntPredicate visitor) {
    elements.findRanks(element, from == ListEnd.LEFT, lengthMax, visitor);
  }

  /** The index of an element's first occurrence; -1 if there is none. */
  int indexOf(byte[] element) {
    int[] found = {-1};
    findIndexes(
        element,
        ListEnd.LEFT,
        size(),
        index -> {
          found[0] = index;
          return false;
        });
    return found[0];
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
