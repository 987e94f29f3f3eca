package io.starling.node.command.paged;

import io.starling.storage.entry.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A key or value as a cell stores it. A long one overflows into a page of its own; the cell then
 * has that page's number, the length, and the first bytes of a key, which decide most comparisons.
 */
record Field(byte[] bytes, boolean overflows) {
  static final Field EMPTY = new Field(new byte[0], false);
  static final int REFERENCE_BYTES = 2 * Integer.BYTES;
  static final int PREFIX_BYTES = 24;

  private static final int INLINE_KEY_BYTES_MAX = 126;

  static Field ofKey(byte[] key, PageFile file) {
    int inlineMax = Math.clamp(file.pageBytes() / 4, PREFIX_BYTES, INLINE_KEY_BYTES_MAX);
    return key.length <= inlineMax ? new Field(key, false) : overflow(key, PREFIX_BYTES, file);
  }

  static Field ofValue(byte[] value, PageFile file) {
    return value.length <= file.pageBytes() / 2
        ? new Field(value, false)
        : overflow(value, 0, file);
  }

  /** What {@link #ofKey} takes in a cell. */
  static int keyBytes(byte[] key, PageFile file) {
    int inlineMax = Math.clamp(file.pageBytes() / 4, PREFIX_BYTES, INLINE_KEY_BYTES_MAX);
    return key.length <= inlineMax ? key.length : REFERENCE_BYTES + PREFIX_BYTES;
  }

  /** What {@link #ofValue} takes in a cell. */
  static int valueBytes(byte[] value, PageFile file) {
    return value.length <= file.pageBytes() / 2 ? value.length : REFERENCE_BYTES;
  }

  private static Field overflow(byte[] content, int prefixBytes, PageFile file) {

    ByteBuffer reference =
        ByteBuffer.allocate(REFERENCE_BYTES + prefixBytes)
            .putInt(
                content.length > Entry.VALUE_LENGTH_MAX
                    ? LongField.store(content, file)
                    : file.add(content))
            .putInt(content.length)
            .put(content, 0, prefixBytes);
    return new Field(reference.array(), true);
  }

  byte[] read(PageFile file) {
    if (!overflows) {
      return bytes;
    }
    return isLong() ? new LongField(file, page(), length()).read() : file.read(page());
  }

  /** Compares it with a key as unsigned bytes. */
  int compareWith(byte[] key, PageFile file) {
    return isLong()
        ? new LongField(file, page(), length()).compareWith(key)
        : Arrays.compareUnsigned(read(file), key);
  }

  int length() {
    return overflows ? ByteBuffer.wrap(bytes).getInt(Integer.BYTES) : bytes.length;
  }

  void free(PageFile file) {
    if (overflows && isLong()) {
      new LongField(file, page(), length()).free();
    } else if (overflows) {
      file.free(page(), length());
    }
  }

  private boolean isLong() {
    return length() > Entry.VALUE_LENGTH_MAX;
  }

  private int page() {
    return ByteBuffer.wrap(bytes).getInt();
  }
}
