package io.starling.node.command.string;

import io.starling.node.command.SegmentView;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The paged form of a string: a tree from chunk number to bytes. Missing chunks and the missing
 * ends of chunks are zeros. Chunk 0 is always stored whole, so the value always has a page and the
 * PAGED flag tells the two forms apart.
 */
final class Chunks {
  private static final int LENGTH = 0;
  private static final int CHUNK_BYTES = 1;
  static final int WRITTEN_BYTES_PER_UNIT = 16;

  /** The chunks of a string that is edited: a change rewrites a whole one. */
  static final int SMALL_PAGES = 2;

  /** The chunks of a string that is set whole, and mostly read whole. */
  static final int LARGE_PAGES = 32;

  private final PagedValue value;
  private final Tree tree;
  private final int chunkBytes;

  Chunks(PagedValue value) {
    this.value = value;
    this.tree = value.tree(0);
    this.chunkBytes = (int) value.number(CHUNK_BYTES);
  }

  /** An empty string that replaces the key's value when it is saved. */
  static Chunks replacing(SegmentView view, Key key, int pagesPerChunk) {
    PagedValue value = PagedValue.replacing(view, key, ValueType.STRING);
    int chunkBytes = pagesPerChunk * view.pages().pageBytes();
    value.setNumber(CHUNK_BYTES, chunkBytes);
    value.tree(0).put(keyOf(0), new byte[chunkBytes]);
    return new Chunks(value);
  }

  int length() {
    return (int) value.number(LENGTH);
  }

  void setLength(int length) {
    value.setNumber(LENGTH, length);
  }

  /** Fills an array of zeros with the bytes from an offset on. */
  void read(int offset, byte[] target) {
    int end = offset + target.length;
    for (Cursor chunk = tree.seek(keyOf(offset / chunkBytes));
        chunk.isValid() && startOf(chunk) < end;
        chunk.next()) {
      int start = startOf(chunk);
      int from = Math.max(start, offset);
      int to = start + Math.min(chunk.valueLength(), end - start);
      if (from < to) {
        System.arraycopy(chunk.value(), from - start, target, from - offset, to - from);
      }
    }
  }

  int skipHole(int offset) {
    Cursor chunk = tree.seek(keyOf(offset / chunkBytes));
    return chunk.isValid() ? Math.max(offset, startOf(chunk)) : length();
  }

  void write(int offset, byte[] bytes) {
    for (int done = 0; done < bytes.length; ) {
      int number = (offset + done) / chunkBytes;
      int within = (offset + done) % chunkBytes;
      int count = Math.min(chunkBytes - within, bytes.length - done);
      value.charge(count / WRITTEN_BYTES_PER_UNIT);
      byte[] old = count == chunkBytes ? null : tree.get(keyOf(number));
      byte[] chunk =
          old == null
              ? new byte[within + count]
              : Arrays.copyOf(old, Math.max(old.length, within + count));
      System.arraycopy(bytes, done, chunk, within, count);
      store(number, chunk);
      done += count;
    }
  }

  void save(long expireAtMillis) {
    value.setExpireAtMillis(expireAtMillis);
    value.save();
  }

  private void store(int number, byte[] chunk) {
    int used = chunk.length;
    while (number > 0 && used > 0 && chunk[used - 1] == 0) {
      used--;
    }
    if (used == 0) {
      tree.remove(keyOf(number));
    } else {
      tree.put(keyOf(number), used == chunk.length ? chunk : Arrays.copyOf(chunk, used));
    }
  }

  private int startOf(Cursor chunk) {
    return ByteBuffer.wrap(chunk.key()).getInt() * chunkBytes;
  }

  private static byte[] keyOf(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}
