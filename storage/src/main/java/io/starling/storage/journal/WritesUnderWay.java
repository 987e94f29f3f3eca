package io.starling.storage.journal;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/**
 * The frames that have a place in the journal and are not known to be written. Guarded by the
 * journal's lock; the writing happens outside it.
 *
 * <p>A thread writes the frames before its own too. So it waits for no other thread, and a process
 * that dies leaves no gap. Whoever comes second writes the same bytes to the same place again.
 */
final class WritesUnderWay {
  private static final int JOINED_BYTES_MAX = 256 << 10;

  private final ArrayDeque<Piece> pieces = new ArrayDeque<>();

  /** The first bytes of an array, and where they go. */
  record Piece(JournalFile file, int offset, byte[] bytes, int length) {
    void write() throws IOException {
      file.write(offset, bytes, length);
    }

    long endPosition() {
      return file.base() + offset + length;
    }

    /** A buffer uses its array again once it is written, unless that was made for one record. */
    private Piece detached() {
      return bytes.length > JournalBuffer.BYTES
          ? this
          : new Piece(file, offset, Arrays.copyOf(bytes, length), length);
    }
  }

  /** Adds what follows the last piece in its file, and returns all that its thread must write. */
  List<Piece> add(Piece own) {
    pieces.add(own);
    Piece first = pieces.getFirst();
    int length = own.offset() + own.length() - first.offset();
    if (pieces.size() == 1) {
      return List.of(own);
    }
    if (length > JOINED_BYTES_MAX) {
      return pieces.stream().map(Piece::detached).toList();
    }
    byte[] joined = new byte[length];
    for (Piece piece : pieces) {
      System.arraycopy(piece.bytes(), 0, joined, piece.offset() - first.offset(), piece.length());
    }
    return List.of(new Piece(own.file(), first.offset(), joined, length));
  }

  void writtenUpTo(long position) {
    while (!pieces.isEmpty() && pieces.getFirst().endPosition() <= position) {
      pieces.removeFirst();
    }
  }

  /** Writes them all now. */
  void finish() throws IOException {
    for (Piece piece : pieces) {
      piece.write();
    }
    pieces.clear();
  }
}
