package io.starling.storage.journal;

import io.starling.storage.journal.RecordedChanges.Selection;
import io.starling.storage.journal.RecordedChanges.Visitor;
import io.starling.storage.journal.ReplaySummary.Damage;
import io.starling.storage.record.RecordLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads the files that an earlier process left, from the oldest to the newest. */
final class JournalReader {
  private static final long UNKNOWN = -1;
  private static final int SEARCH_PASSES_MAX = 8;

  private final Selection selection;
  private final Visitor visitor;
  private final EncodedPut put = new EncodedPut();
  private final CRC32C crc = new CRC32C();
  private final List<Damage> holes = new ArrayList<>();
  private final List<Damage> damages = new ArrayList<>();
  private long records;
  private boolean torn;

  /** Holds one file after the other. */
  private byte[] bytes = {};

  JournalReader(Selection selection, Visitor visitor) {
    this.selection = selection;
    this.visitor = visitor;
  }

  /**
   * Reads all files and tells each where it ends.
   *
   * @param files in order
   */
  ReplaySummary read(List<JournalFile> files) {
    for (int i = 0; i < files.size(); i++) {
      long end = i + 1 < files.size() ? endAccordingTo(files.get(i + 1)) : UNKNOWN;
      JournalFile file = files.get(i);
      if (bytes.length < file.length()) {
        bytes = new byte[file.length()];
      }
      JournalFile.Content content = file.read(bytes);
      readFile(file, content.bytes(), end);
      visitor.endOfFile();
      if (!content.isWhole()) {
        damages.add(damage(file, 0, file.length()));
      }
    }
    return new ReplaySummary(records, torn, List.copyOf(holes), List.copyOf(damages));
  }

  private static long endAccordingTo(JournalFile next) {
    ByteBuffer head = next.read(new byte[JournalFile.HEAD_LENGTH]).bytes();
    return JournalFile.hasHead(head, next.base()) ? JournalFile.previousEnd(head) : UNKNOWN;
  }

  private void readFile(JournalFile file, ByteBuffer buffer, long endPosition) {
    boolean known = endPosition >= file.base() && endPosition <= file.base() + file.length();
    List<Damage> found = known ? damages : holes;
    if (!JournalFile.hasHead(buffer, file.base())) {
      // A last file without a head was being made when the machine stopped; nothing was in it.
      if (endPosition != file.base()) {
        found.add(damage(file, 0, file.length()));
      }
      file.setEnd(0);
      return;
    }
    int limit = known ? Math.toIntExact(endPosition - file.base()) : file.length();
    int offset = JournalFile.HEAD_LENGTH;
    while (offset < limit) {
      int payload = payloadAt(file, offset, limit);
      if (payload >= 0) {
        visit(file.base() + offset, offset + Frame.HEAD_LENGTH, payload);
        offset += Math.toIntExact(Frame.length(payload));
        continue;
      }
      int next = nextRecord(file, offset, limit);
      boolean wasSynced = offset < JournalFile.syncedEnd(buffer);
      if (next < limit || known || wasSynced) {
        (wasSynced ? damages : found).add(damage(file, offset, next));
        offset = next;
      } else {
        torn |= limit - offset >= Frame.HEAD_LENGTH && buffer.getInt(offset) != 0;
        limit = offset;
      }
    }
    file.setEnd(limit);
  }

  private int payloadAt(JournalFile file, int offset, int limit) {
    return Frame.payloadLength(bytes, offset, limit, file.base() + offset, crc);
  }

  /**
   * The next offset at which a record begins, or the limit. Frames are aligned, so there are not
   * many to try; but junk that passes for long lengths makes each try long, so it ends some time.
   */
  private int nextRecord(JournalFile file, int damagedAt, int limit) {
    long bytesLeft = (long) SEARCH_PASSES_MAX * limit;
    int offset = damagedAt + Frame.HEAD_LENGTH;
    for (; offset < limit - Frame.HEAD_LENGTH && bytesLeft > 0; offset += Frame.HEAD_LENGTH) {
      if (payloadAt(file, offset, limit) >= 0) {
        return offset;
      }
      int length = RecordLayout.getInt(bytes, offset);
      bytesLeft -= length > 0 && length <= limit - offset ? length : 0;
    }
    return limit;
  }

  private void visit(long position, int at, int length) {
    records++;
    if (!selection.wants(
        position, JournalCodec.segmentAt(bytes, at), JournalCodec.isPutAt(bytes, at))) {
      return;
    }
    if (JournalCodec.isEncodedPutAt(bytes, at)) {
      visitor.visitEncoded(position, put.of(bytes, at, length));
    } else {
      visitor.visit(position, JournalCodec.decode(bytes, at, length));
    }
  }

  private static Damage damage(JournalFile file, int from, int to) {
    return new Damage(file.toString(), file.base() + from, file.base() + to);
  }
}
