package io.starling.node.command.paged;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.EntrySize;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The pages of a value, whatever its type.
 *
 * @param lastPage all of its pages have a number from 1 to this; some numbers are unused
 * @param pageCount how many exist
 * @param bytes their total length
 */
public record PageExtent(long file, int lastPage, int pageCount, long bytes) {
  /** Reads it from the value of an entry that is {@link EntryHeader#PAGED}. */
  public static PageExtent ofHead(byte[] head) {
    return read(PagedValue.afterEncoding(head));
  }

  /** What the pages count towards {@code maxmemory}. */
  public long memoryBytes() {
    return bytes + pageCount * EntrySize.of(StoredKeys.page(file, lastPage), 0);
  }

  static PageExtent read(ByteBuffer in) {
    return new PageExtent(Varints.get(in), Varints.getInt(in), Varints.getInt(in), Varints.get(in));
  }

  void write(ByteBuffer out) {
    Varints.put(out, file);
    Varints.put(out, lastPage);
    Varints.put(out, pageCount);
    Varints.put(out, bytes);
  }

  /** A head that owns these pages, and has no content. */
  public byte[] toHead() {
    ByteBuffer out = ByteBuffer.allocate(1 + 4 * Varints.BYTES_MAX).put(PagedValue.ENCODING);
    write(out);
    return Arrays.copyOf(out.array(), out.position());
  }

  /** The head for a copy of a paged value whose pages have the same numbers in another file. */
  public static byte[] withFile(byte[] head, long file) {
    ByteBuffer in = PagedValue.afterEncoding(head);
    PageExtent old = read(in);
    ByteBuffer out = ByteBuffer.allocate(head.length + Varints.BYTES_MAX).put(head[0]);
    new PageExtent(file, old.lastPage, old.pageCount, old.bytes).write(out);
    return Arrays.copyOf(out.put(in).array(), out.position());
  }
}
