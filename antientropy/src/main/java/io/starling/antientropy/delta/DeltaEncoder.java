package io.starling.antientropy.delta;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.record.RecordLayout;
import io.starling.storage.segment.DamagedEntryException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes writes as deltas, in time linear in their size. It keeps its buffers between them. */
public final class DeltaEncoder {
  /** A shorter value travels whole. */
  private static final int VALUE_BYTES_MIN = 64;

  /** A delta must save the bytes of a write divided by this, since the backup has more to do. */
  private static final int SAVING_DIVISOR = 4;

  private static final int DELTA_BYTES_MAX = 256 << 10;

  /** More than an entry takes in a delta besides its key and value. */
  private static final int ENTRY_OVERHEAD_BYTES = 64;

  private final BlockIndex index = new BlockIndex();
  private final boolean forced;
  private final int valueBytesMin;
  private byte[] buffer = {};

  /**
   * @param forced for tests with tiny values: each write that has a base becomes a delta, even if
   *     that is longer
   */
  public DeltaEncoder(boolean forced) {
    this.forced = forced;
    this.valueBytesMin = forced ? 1 : VALUE_BYTES_MIN;
  }

  /** A write with fewer bytes has no delta. */
  public int bytesMin() {
    return valueBytesMin;
  }

  /**
   * Call it before the entries are applied to the copy.
   *
   * @return null if the write should travel whole
   */
  public @Nullable ByteString encode(List<KeyedEntry> entries, SegmentCopy copy) {
    @Nullable Base[] bases = new Base[entries.size()];
    long wholeBytes = 0;
    long reusableBytes = 0;
    try {
      for (int i = 0; i < bases.length; i++) {
        KeyedEntry each = entries.get(i);
        Base base = each.entry().value().length < valueBytesMin ? null : Base.of(each, copy);
        bases[i] = base;
        wholeBytes += each.key().length() + each.entry().value().length;
        reusableBytes += base == null ? 0 : base.reusableBytes();
      }
      long saving = forced ? 1 : Math.max(1, wholeBytes / SAVING_DIVISOR);
      if (reusableBytes < saving) {
        return null;
      }
      int length = new Writing(bases, wholeBytes, reusableBytes).write(entries);
      return forced || length <= wholeBytes - saving
          ? ByteString.copyFrom(buffer, 0, length)
          : null;
    } catch (DamagedEntryException | IOException damagedOrTooLong) {
      return null;
    }
  }

  /** The encoding of one write. */
  private final class Writing {
    private final @Nullable Base[] bases;
    private final long reusableBytes;
    private final CodedOutputStream out;
    private boolean indexed;

    /** New data would be searched byte by byte in vain. */
    private long missesLeft;

    Writing(@Nullable Base[] bases, long wholeBytes, long reusableBytes) {
      this.bases = bases;
      this.reusableBytes = reusableBytes;
      this.missesLeft = reusableBytes;
      long room =
          Math.min(DELTA_BYTES_MAX, wholeBytes + (long) ENTRY_OVERHEAD_BYTES * bases.length);
      if (buffer.length < room) {
        buffer = new byte[(int) Math.min(DELTA_BYTES_MAX, 2 * room)];
      }
      this.out = CodedOutputStream.newInstance(buffer);
    }

    int write(List<KeyedEntry> entries) throws IOException {
      out.writeUInt32NoTag(bases.length);
      long hashes = 0;
      for (int i = 0; i < bases.length; i++) {
        writeHead(entries.get(i), bases[i]);
        hashes += entries.get(i).entry().header().valueHash();
      }
      for (int i = 0; i < bases.length; i++) {
        writeValue(i, entries.get(i).entry().value());
      }
      out.writeFixed64NoTag(hashes);
      return out.getTotalBytesWritten();
    }

    private void writeHead(KeyedEntry each, @Nullable Base base) throws IOException {
      EntryHeader header = each.entry().header();
      out.writeByteArrayNoTag(each.key().bytes());
      out.writeUInt32NoTag(header.flags());
      out.writeUInt64NoTag(header.expireAtMillis());
      out.writeUInt32NoTag(header.valueLength());
      out.writeUInt64NoTag(base == null ? 0 : base.version().epoch() + 1);
      if (base != null) {
        out.writeUInt64NoTag(base.version().sequence());
      }
    }

    private void writeValue(int entry, byte[] value) throws IOException {
      Base base = bases[entry];
      int prefix = base == null || base.prefix() < BlockIndex.BLOCK_BYTES ? 0 : base.prefix();
      int suffix = base == null || base.suffix() < BlockIndex.BLOCK_BYTES ? 0 : base.suffix();
      int end = value.length - suffix;
      writeCopy(entry, 0, prefix);
      boolean searches = base == null ? value.length >= valueBytesMin : base.searched();
      writeLiteral(value, searches ? writeMatches(entry, value, prefix, end) : prefix, end);
      if (base != null) {
        writeCopy(entry, base.value().length - suffix, suffix);
      }
    }

    /** Writes a range of a value up to the end of its last match, and returns that offset. */
    private int writeMatches(int entry, byte[] value, int from, int end) throws IOException {
      int written = from;
      int at = from;
      while (at + BlockIndex.BLOCK_BYTES <= end && missesLeft > 0) {
        int place =
            isUnmoved(entry, value, at) ? BlockIndex.place(entry, at) : index().find(value, at);
        int length = place == BlockIndex.NOWHERE ? 0 : matchLength(place, value, at, end);
        if (length < BlockIndex.BLOCK_BYTES) {
          missesLeft--;
          at++;
          continue;
        }
        int before = matchLengthBefore(place, value, at, written);
        writeLiteral(value, written, at - before);
        writeCopy(BlockIndex.entryOf(place), BlockIndex.offsetOf(place) - before, before + length);
        at += length;
        written = at;
      }
      return written;
    }

    /** A change in place, such as that of a counter, needs no index. */
    private boolean isUnmoved(int entry, byte[] value, int at) {
      Base base = entry < BlockIndex.ENTRIES_MAX ? bases[entry] : null;
      return base != null
          && at + BlockIndex.BLOCK_BYTES <= base.value().length
          && RecordLayout.getLong(base.value(), at) == RecordLayout.getLong(value, at);
    }

    private BlockIndex index() {
      if (!indexed) {
        indexed = true;
        index.fill(bases, reusableBytes);
      }
      return index;
    }

    private int matchLength(int place, byte[] value, int at, int end) {
      return Base.commonLength(baseAt(place), BlockIndex.offsetOf(place), value, at, end);
    }

    private int matchLengthBefore(int place, byte[] value, int at, int start) {
      byte[] base = baseAt(place);
      int offset = BlockIndex.offsetOf(place);
      int limit = Math.min(offset, at - start);
      int length = 0;
      while (length < limit && base[offset - 1 - length] == value[at - 1 - length]) {
        length++;
      }
      return length;
    }

    private byte[] baseAt(int place) {
      return Objects.requireNonNull(bases[BlockIndex.entryOf(place)]).value();
    }

    private void writeLiteral(byte[] value, int from, int to) throws IOException {
      if (from < to) {
        out.writeUInt32NoTag((to - from) << 1);
        out.writeRawBytes(value, from, to - from);
      }
    }

    private void writeCopy(int entry, int offset, int length) throws IOException {
      if (length > 0) {
        out.writeUInt32NoTag((length << 1) | 1);
        out.writeUInt32NoTag(entry);
        out.writeUInt32NoTag(offset);
      }
    }
  }
}
