package io.starling.node.command.paged;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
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
 *
 * <p>The buffer is bounded. When it is full, the changed pages go to the view and all are
 * forgotten.
 */
final class PageFile {
  private static final int FREE_MAX = 32;
  private static final int ABSENT = -1;
  private static final byte[] NONE = new byte[0];

  private static final int BUFFERED_PAGES_MAX = 2_048;
  private static final int SLOT_BYTES = 64;

  private final SegmentView view;
  private final Pages pages;
  private PageSlots slots = new PageSlots();
  private long bufferedBytes;
  private long heldBytes;
  private boolean awaitsHead;
  private long file;
  private int lastPage;
  private int pageCount;
  private long bytes;
  private int freeListPage;

  /** Four bytes for each page, as stored: most commands only copy them. */
  private byte[] free = NONE;

  PageFile(SegmentView view) {
    this.view = view;
    this.pages = view.pages();
  }

  SegmentView view() {
    return view;
  }

  /** Whether the view has changed pages that the stored head does not count. */
  boolean awaitsHead() {
    return awaitsHead;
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
      addSlot(page, content.length, content.length).bytes = content;
    }
    return content;
  }

  /** Replaces a page that exists. */
  void write(int page, byte[] content) {
    Slot slot = slots.find(page);
    if (slot == null) {
      // Its stored length was forgotten.
      read(page);
      change(page, ABSENT, content);
    } else {
      change(slot, content);
    }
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
    Slot slot = slots.find(page);
    change(
        slot == null ? addSlot(page, storedLength, content == null ? 0 : content.length) : slot,
        content);
  }

  private void change(Slot slot, byte @Nullable [] content) {
    if (content != null && content.length > slot.countedLength) {
      bufferedBytes += content.length - slot.countedLength;
      slot.countedLength = content.length;
    }
    slot.bytes = content;
    slots.markDirty(slot);
  }

  private Slot addSlot(int page, int storedLength, int length) {
    if (bufferedBytes > heldBytes + HeldBytes.STEP) {
      makeRoom();
    }
    bufferedBytes += SLOT_BYTES + length;
    Slot slot = slots.add(page, storedLength);
    slot.countedLength = length;
    return slot;
  }

  private void makeRoom() {
    if (bufferedBytes <= (long) BUFFERED_PAGES_MAX * pageBytes()) {
      view.hold(bufferedBytes - heldBytes);
      heldBytes = bufferedBytes;
      return;
    }
    if (slots.hasDirty()) {
      flush();
      awaitsHead = true;
    }
    slots = new PageSlots();
    bufferedBytes = 0;
  }

  /** Passes the changed pages on to the view. The head must follow. */
  void flush() {
    awaitsHead = false;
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
