package io.starling.node.command;

import org.jspecify.annotations.Nullable;

/** The pages of a segment's large values. Each such value has a file of numbered pages. */
public interface Pages {
  int PAGE_BYTES = 1024;

  /** The size at which a page is split. Values written with any size stay readable. */
  int pageBytes();

  /** A positive id that no value of the segment has. */
  long newFile();

  /** A page, which must not be modified; null if there is none. */
  byte @Nullable [] read(long file, int page);

  /** The same for an inner node of a tree, which many commands read. */
  default byte @Nullable [] readHot(long file, int page) {
    return read(file, page);
  }

  /** Takes over the bytes. */
  void write(long file, int page, byte[] bytes);

  void delete(long file, int page);

  /** Returns a new file with the same pages. */
  default long copy(long file, int lastPage, int pageCount) {
    long copy = newFile();
    int left = pageCount;
    for (int page = 1; page <= lastPage && left > 0; page++) {
      byte[] content = read(file, page);
      if (content != null) {
        write(copy, page, content);
        left--;
      }
    }
    return copy;
  }
}
