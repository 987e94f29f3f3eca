package io.starling.node.command.paged;

import io.starling.node.command.Pages;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PageSlots.Slot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the pages of one value, and buffers a command's changes to them.
 *
 * <p>Freed numbers are reused, so the highest number follows the value's peak size. The latest are
 * listed in the head. When that list is full it moves into a page, and these pages form a stack.
 */
final class PageFile {
  private static final int FREE_MAX = 32;
  private static final int ABSENT = -1;
  private static final byte[] NONE = new byte[0];

  private final Pages pages;
  private final PageSlots slots = new PageSlots();
  private long file;
  private int lastPage;
  private int pageCount;
  private long bytes;
  private int freeListPage;

  /** Four bytes for each page, as stored: most commands only copy them. */
  private byte[] free = NONE;

  PageFile(Pages pages) {
    this.pages = pages;
  }

  void readState(ByteBuffer head) {
    PageExtent extent = PageExtent.read(head);
    file = extent.file();
    lastPage = extent.lastPage();
    pageCount = extent.pageCount();
    bytes = extent.bytes();
    readFreeList(head);
  }

  void writeState(ByteBuffer head) {
    new PageExtent(file, lastPage, pageCount, bytes).write(head);
    writeFreeList(head);
  }

  int stateBytesMax() {
    return 6 * Varints.BYTES_MAX + free.length;
  }

  /** Whether the value has ever had a page. */
  boolean exists() {
    return lastPage > 0;
  }

  int pageBytes() {
    return pages.pageBytes();
  }

  byte[] read(int page) {
    return read(page, /* hot= */ false);
  }

  /** The node that a cell of an inner node points to. */
  TreeNode child(TreeNode parent, int cell) {
    return new TreeNode(read(parent.childPage(cell), /* hot= */ parent.height() > 1));
  }

  private byte[] read(int page, boolean hot) {
    Slot slot = slots.find(page);
    byte[] content =
        slot != null ? slot.bytes : hot ? pages.readHot(file, page) : pages.read(file, page);
    if (content == null) {
      throw new RefusedException("the value is damaged: page " + page + " is missing");
    }
    if (slot == null) {
      slots.add(page, content.length).bytes = content;
    }
    return content;
  }

  /** Replaces a page that this command has read or added. */
  void write(int page, byte[] content) {
    change(page, ABSENT, content);
  }

  /** Stores a new page and returns its number. */
  int add(byte[] content) {
    int page = allocate();
    change(page, ABSENT, content);
    return page;
  }

  /** Frees a page of a known length without reading it. */
  void free(int page, int length) {
    if (free.length < FREE_MAX * Integer.BYTES) {
      change(page, length, null);
      free = ByteBuffer.allocate(free.length + Integer.BYTES).put(free).putInt(page).array();
      return;
    }
    ByteBuffer list = ByteBuffer.allocate(stateBytesMax());
    writeFreeList(list);
    change(page, length, Arrays.copyOf(list.array(), list.position()));
    freeListPage = page;
    free = NONE;
  }

  private int allocate() {
    if (free.length > 0) {
      int page = ByteBuffer.wrap(free).getInt(free.length - Integer.BYTES);
      free = Arrays.copyOf(free, free.length - Integer.BYTES);
      return page;
    }
    if (freeListPage != 0) {
      int page = freeListPage;
      readFreeList(ByteBuffer.wrap(read(page)));
      return page;
    }
    lastPage = Math.incrementExact(lastPage);
    return lastPage;
  }

  private void change(int page, int storedLength, byte @Nullable [] content) {
    Slot held = slots.find(page);
    Slot slot = held == null ? slots.add(page, storedLength) : held;
    slot.bytes = content;
    slots.markDirty(slot);
  }

  /** Passes the changed pages on to the segment. */
  void flush() {
    if (file == 0 && exists()) {
      file = pages.newFile();
    }
    for (Slot slot = slots.takeDirty(); slot != null; slot = slots.takeDirty()) {
      flush(slot.page, slot);
    }
  }

  private void flush(int page, Slot slot) {
    boolean stored = slot.storedLength != ABSENT;
    if (stored) {
      pageCount--;
      bytes -= slot.storedLength;
    }
    byte[] content = slot.bytes;
    if (content != null) {
      pageCount++;
      bytes += content.length;
      pages.write(file, page, content);
    } else if (stored) {
      pages.delete(file, page);
    }
    slot.storedLength = content == null ? ABSENT : content.length;
  }

  private void readFreeList(ByteBuffer in) {
    freeListPage = Varints.getInt(in);
    free = new byte[Varints.getInt(in) * Integer.BYTES];
    in.get(free);
  }

  private void writeFreeList(ByteBuffer out) {
    Varints.put(out, freeListPage);
    Varints.put(out, free.length / Integer.BYTES);
    out.put(free);
  }
}
