package io.starling.node.command.paged;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.storage.entry.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A {@link Field} that is longer than an entry. Its page lists the pages of its pieces, four bytes
 * each. It exists from feature level 3 on.
 */
record LongField(PageFile file, int page, int length) {
  private static final int PIECE_BYTES = 32 << 10;
  private static final int BYTES_PER_UNIT = 128;

  /** More than a type adds to a client's element, such as a hash or a score. */
  private static final int OVERHEAD_BYTES_MAX = 32;

  /** Returns the page. */
  static int store(byte[] content, PageFile file) {
    SegmentView view = file.view();
    long lengthMax =
        Math.max(view.services().limits().valueBytesMax(), Entry.VALUE_LENGTH_MAX + 1L);
    view.checkValue(
        content.length - OVERHEAD_BYTES_MAX > lengthMax
            ? content.length
            : Math.min(content.length, lengthMax));
    ByteBuffer pieces =
        ByteBuffer.allocate(Math.ceilDiv(content.length, PIECE_BYTES) * Integer.BYTES);
    for (int at = 0; pieces.hasRemaining(); at += PIECE_BYTES) {
      view.charge(PIECE_BYTES / BYTES_PER_UNIT);
      pieces.putInt(
          file.add(
              Arrays.copyOfRange(content, at, at + Math.min(PIECE_BYTES, content.length - at))));
    }
    return file.add(pieces.array());
  }

  byte[] read() {
    file.view().expectWork(length / BYTES_PER_UNIT);
    HeldBytes.checkRoom(file.view(), length);
    ByteBuffer content = ByteBuffer.allocate(length);
    for (ByteBuffer pieces = pieces(); pieces.hasRemaining(); ) {
      content.put(readPiece(pieces));
    }
    return content.array();
  }

  /** Compares it with a key as unsigned bytes, and reads no more than it must. */
  int compareWith(byte[] key) {
    int order = 0;
    ByteBuffer pieces = pieces();
    for (int at = 0; order == 0 && pieces.hasRemaining(); at += PIECE_BYTES) {
      byte[] piece = readPiece(pieces);
      order =
          Arrays.compareUnsigned(
              piece, 0, piece.length, key, at, Math.min(key.length, at + piece.length));
    }
    return order != 0 ? order : Integer.compare(length, key.length);
  }

  void free() {
    ByteBuffer pieces = pieces();
    for (int left = length; left > 0; left -= PIECE_BYTES) {
      file.view().charge(1);
      file.free(pieces.getInt(), Math.min(left, PIECE_BYTES));
    }
    file.free(page, pieces.capacity());
  }

  private ByteBuffer pieces() {
    return ByteBuffer.wrap(file.read(page));
  }

  private byte[] readPiece(ByteBuffer pieces) {
    file.view().charge(PIECE_BYTES / BYTES_PER_UNIT);
    return file.read(pieces.getInt());
  }
}
