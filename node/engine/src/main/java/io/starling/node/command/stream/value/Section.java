package io.starling.node.command.stream.value;

import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeEditor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The keys of a tree that start with certain numbers, as a sorted map of their remainders. */
final class Section {
  private final Tree tree;
  private final byte[] prefix;
  private final byte[] end;

  Section(Tree tree, long... path) {
    long[] following = path.clone();
    following[path.length - 1]++;
    this.tree = tree;
    this.prefix = SortableNumbers.encode(path);
    this.end = SortableNumbers.encode(following);
  }

  int size() {
    return tree.rankOf(end) - tree.rankOf(prefix);
  }

  byte @Nullable [] get(byte[] key) {
    return tree.get(prefixed(key));
  }

  void put(byte[] key, byte[] value) {
    tree.put(prefixed(key), value);
  }

  void remove(byte[] key) {
    tree.remove(prefixed(key));
  }

  /** Returns how many keys it removed. */
  int removeAtMost(int limit) {
    int count = Math.min(limit, size());
    tree.removeRange(tree.rankOf(prefix), count);
    return count;
  }

  /** The key with an existing rank. */
  byte[] keyAt(int rank) {
    return remainder(tree.at((long) tree.rankOf(prefix) + rank).key());
  }

  /** Visits keys and values from a key on, until the visitor answers false. It must not write. */
  void visit(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    for (Cursor item = tree.seek(prefixed(from)); item.isValid(); item.next()) {
      byte[] key = item.key();
      if (Arrays.compareUnsigned(key, end) >= 0 || !visitor.test(remainder(key), item.value())) {
        return;
      }
    }
  }

  <T> List<T> toList(BiFunction<byte[], byte[], T> decoder) {
    List<T> all = new ArrayList<>();
    visit(Tree.EMPTY, (key, value) -> all.add(decoder.apply(key, value)));
    return all;
  }

  /** For keys that are {@link #prefixed}, of any section of the tree. */
  TreeEditor editor() {
    return new TreeEditor(tree);
  }

  byte[] prefixed(byte[] key) {
    return ByteBuffer.allocate(prefix.length + key.length).put(prefix).put(key).array();
  }

  private byte[] remainder(byte[] key) {
    return Arrays.copyOfRange(key, prefix.length, key.length);
  }
}
