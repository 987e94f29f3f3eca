package io.starling.node.command.paged;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Values by rank, in three trees: a body between two short buffers. The buffers stay in the head
 * and exchange cells with the body in batches, so most changes at an end read and write no page.
 */
public final class Sequence {
  private final Tree front;
  private final Tree body;
  private final Tree back;
  private final PagedValue value;

  /** Uses the first three trees of a value. */
  public Sequence(PagedValue value) {
    this.value = value;
    this.body = value.tree(0);
    this.front = value.tree(1);
    this.back = value.tree(2);
  }

  public int size() {
    return front.size() + body.size() + back.size();
  }

  public byte[] get(int rank) {
    Tree part = partOf(rank);
    return part.at(rank - startOf(part)).value();
  }

  public void set(int rank, byte[] element) {
    Tree part = partOf(rank);
    part.setValue(part.at(rank - startOf(part)), element);
    spillIfFull(part);
  }

  /** Adds an element so that it has this rank. */
  public void insert(int rank, byte[] element) {
    Tree.checkRoom(size());
    Tree part = rank == 0 ? front : rank == size() ? back : partOf(rank);
    if (body.isPacked() && part.size() == 0) {
      part = body;
    }
    part.insert(part.at(rank - startOf(part)), Tree.EMPTY, element);
    spillIfFull(part);
  }

  public byte[] remove(int rank) {
    if (rank == 0) {
      refill(front);
    } else if (rank == size() - 1) {
      refill(back);
    }
    Tree part = partOf(rank);
    Cursor item = part.at(rank - startOf(part));
    byte[] element = item.value();
    part.remove(item);
    return element;
  }

  /** Removes {@code count} existing elements, from a rank on. */
  public void removeRange(int rank, int count) {
    Objects.checkFromIndexSize(rank, count, size());
    for (int left = count; left > 0; ) {
      Tree part = partOf(rank);
      int first = rank - startOf(part);
      int taken = Math.min(left, part.size() - first);
      part.removeRange(first, taken);
      left -= taken;
    }
  }

  /** Visits {@code count} existing elements, from a rank on. */
  public void forEach(int rank, int count, Consumer<byte[]> visitor) {
    Objects.checkFromIndexSize(rank, count, size());
    for (int done = 0; done < count; ) {
      Tree part = partOf(rank + done);
      int first = rank + done - startOf(part);
      int taken = Math.min(count - done, part.size() - first);
      part.at(first).readValues(taken, visitor);
      done += taken;
    }
  }

  /**
   * Visits the ranks of an element in the order of a search from one end, until the visitor answers
   * false.
   *
   * @param lengthMax how many elements to compare at most
   */
  public void findRanks(byte[] element, boolean forward, long lengthMax, IntPredicate visitor) {
    int compared = 0;
    for (Tree part : partsFrom(forward)) {
      for (Cursor item = part.at(forward ? 0 : part.size() - 1);
          item.isValid();
          item.move(forward)) {
        if (compared >= lengthMax
            || (item.valueLength() == element.length
                && Arrays.equals(item.value(), element)
                && !visitor.test(forward ? compared : size() - 1 - compared))) {
          return;
        }
        compared++;
      }
    }
  }

  /** Removes an element at most so many times, nearest to one end first. Returns how often. */
  public int removeEqual(byte[] element, boolean forward, long countMax) {
    int removed = 0;
    for (Tree part : partsFrom(forward)) {
      removed += new TreeEditor(part).removeValues(element, forward, countMax - removed);
    }
    return removed;
  }

  /** The parts of the trees that hold {@code count} existing elements, from a rank on. */
  public List<TreeSlice> slices(int rank, int count) {
    return partsFrom(true).stream()
        .map(part ->
            new TreeSlice(
                part,
                Math.clamp(rank - startOf(part), 0, part.size()),
                Math.clamp(rank + count - startOf(part), 0, part.size())))
        .toList();
  }

  private List<Tree> partsFrom(boolean first) {
    return first ? List.of(front, body, back) : List.of(back, body, front);
  }

  private Tree partOf(int rank) {
    return rank < front.size() ? front : rank < startOf(back) ? body : back;
  }

  private int startOf(Tree part) {
    return part.equals(front) ? 0 : front.size() + (part.equals(body) ? 0 : body.size());
  }

  /** Moves the innermost cells of a buffer into the body until the rest fits. */
  private void spillIfFull(Tree part) {
    while (!part.equals(body) && (part.root().length() > bufferBytes() || !part.isPacked())) {
      body.addCells(part.equals(front), part.takeCells(part.equals(back), bufferBytes()));
    }
  }

  /** Leaves some room, so that pushes and pops in turn move no cells. */
  private void refill(Tree buffer) {
    if (buffer.size() == 0 && !body.isPacked()) {
      buffer.addCells(true, body.takeCells(buffer.equals(front), bufferBytes() * 3 / 4));
    }
  }

  private int bufferBytes() {
    return value.pageBytes() / 4;
  }
}
