package io.starling.storage.journal;

import static io.starling.storage.record.RecordLayout.LONG;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.record.EncodedEntries;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntSupplier;
import java.util.zip.CRC32C;

/**
 * Collects the records of one thread, so that one system call writes those of a whole turn. Their
 * room in the journal is reserved when they are appended, so a full disk refuses a write before it
 * is applied.
 *
 * <p>A record survives the process only after {@link #flush}. Until then nothing that shows its
 * effect may leave the thread. Records that remove data are written at once.
 *
 * <p>Its positions count the bytes that it has taken, and are not those of the journal.
 */
public final class JournalBuffer implements WriteAheadLog {
  static final int BYTES = 128 << 10;

  private final FileJournal journal;
  private final IntSupplier featureLevel;
  private final CRC32C crc = new CRC32C();
  private final byte[] standard = new byte[BYTES];

  /** The standard array, or a larger one for a single record. */
  private byte[] frames = standard;

  private int length;

  /** Bytes reserved in the journal, those of the waiting frames included. */
  private int reserved;

  private long position;

  JournalBuffer(FileJournal journal, IntSupplier featureLevel) {
    this.journal = journal;
    this.featureLevel = featureLevel;
  }

  @Override
  public long append(int segment, Write write) {
    if (!(write instanceof Write.Put put)) {
      return appendNow(new Written(segment, write));
    }
    if (featureLevel.getAsInt() < FeatureLevel.ELASTIC) {
      return append(new Written(segment, write));
    }
    EncodedEntries entries = EncodedEntries.of(put.entries());
    int payloadLength = JournalCodec.length(entries);
    int at = beginFrame(payloadLength);
    JournalCodec.encodeRecords(segment, put.version(), entries, frames, at);
    return endFrame(payloadLength);
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return appendNow(new Removed(segment, key));
  }

  @Override
  public long appendReset(int segment) {
    return appendNow(new Reset(segment));
  }

  /** Floors, files and tombstones change on disk without waiting in a write buffer. */
  private long appendNow(JournalRecord record) {
    long end = append(record);
    flush();
    return end;
  }

  private long append(JournalRecord record) {
    long payloadLength = JournalCodec.length(record);
    int at = beginFrame(payloadLength);
    JournalCodec.encode(
        record, ByteBuffer.wrap(frames, at, (int) payloadLength).order(ByteOrder.LITTLE_ENDIAN));
    return endFrame((int) payloadLength);
  }

  /** Returns the offset of the payload. */
  private int beginFrame(long payloadLength) {
    long frameLength = Frame.length(payloadLength);
    if (length + frameLength > Math.min(reserved, frames.length)) {
      makeRoom(payloadLength);
    }
    // The last bytes may be padding.
    LONG.set(frames, length + (int) frameLength - Long.BYTES, 0L);
    return length + Frame.HEAD_LENGTH;
  }

  private void makeRoom(long payloadLength) {
    if (payloadLength > FileJournal.RECORD_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a write must be at most "
              + FileJournal.RECORD_LENGTH_MAX
              + " bytes, not "
              + payloadLength);
    }
    int frameLength = (int) Frame.length(payloadLength);
    flush();
    reserved = journal.reserve(reserved, frameLength, BYTES);
    if (frameLength > BYTES) {
      frames = new byte[frameLength];
    }
  }

  private long endFrame(int payloadLength) {
    int frameLength = Frame.close(frames, length, payloadLength, crc);
    length += frameLength;
    position += frameLength;
    if (length > BYTES) {
      flush();
    }
    return position;
  }

  /**
   * Writes the waiting records to the journal.
   *
   * @throws java.io.UncheckedIOException if the disk failed, now or before
   */
  public void flush() {
    if (length > 0) {
      reserved = journal.write(frames, length, reserved, BYTES);
      length = 0;
      frames = standard;
    }
  }
}
