package io.starling.antientropy.delta;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.segment.DamagedEntryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rebuilds a write from its delta and a copy's entries. */
public final class DeltaDecoder {
  /** More than a write that could travel whole. */
  private static final long WRITE_BYTES_MAX = 64 << 20;

  private static final byte[] NO_BASE = {};

  @SuppressWarnings("ArrayRecordComponent")
  private record Head(Key key, int flags, long expireAtMillis, int valueLength, byte[] base) {}

  private final byte[] delta;
  private final CodedInputStream in;
  private final List<Head> heads = new ArrayList<>();

  private DeltaDecoder(byte[] delta) {
    this.delta = delta;
    this.in = CodedInputStream.newInstance(delta);
  }

  /**
   * Changes nothing.
   *
   * @return null if the copy lacks a base, or the result is not what the encoder had
   */
  public static Write.@Nullable Put decode(ByteString delta, Version version, SegmentCopy copy) {
    DeltaDecoder decoder = new DeltaDecoder(delta.toByteArray());
    try {
      return decoder.readHeads(copy) ? decoder.readValues(version) : null;
    } catch (DamagedEntryException | IOException damagedOrMalformed) {
      return null;
    }
  }

  private boolean readHeads(SegmentCopy copy) throws IOException {
    long bytes = 0;
    for (int left = in.readUInt32(); left > 0; left--) {
      byte[] key = in.readByteArray();
      int flags = in.readUInt32();
      long expireAtMillis = in.readUInt64();
      int length = in.readUInt32();
      bytes += length;
      require(key.length <= Key.STORED_LENGTH_MAX && bytes <= WRITE_BYTES_MAX);
      require(length >= 0 && length <= Entry.VALUE_LENGTH_MAX);
      require(EntryHeader.arePlausible(flags, length));
      require((flags & EntryHeader.TOMBSTONE) == 0 || length == 0);
      Key stored = Key.of(key);
      byte[] base = readBase(stored, copy);
      if (base == null) {
        return false;
      }
      heads.add(new Head(stored, flags, expireAtMillis, length, base));
    }
    return !heads.isEmpty();
  }

  /** Null if the copy holds another version. */
  private byte @Nullable [] readBase(Key key, SegmentCopy copy) throws IOException {
    long epoch = in.readUInt64() - 1;
    if (epoch == -1) {
      return NO_BASE;
    }
    long sequence = in.readUInt64();
    Entry held = copy.get(key);
    return held != null && held.version().epoch() == epoch && held.version().sequence() == sequence
        ? held.value()
        : null;
  }

  private Write.@Nullable Put readValues(Version version) throws IOException {
    List<KeyedEntry> entries = new ArrayList<>(heads.size());
    long hashes = 0;
    for (Head head : heads) {
      Entry entry =
          (head.flags() & EntryHeader.TOMBSTONE) != 0
              ? Entry.tombstone(version, head.flags())
              : Entry.of(version, head.expireAtMillis(), head.flags(), readValue(head));
      hashes += entry.header().valueHash();
      entries.add(new KeyedEntry(head.key(), entry));
    }
    return hashes == in.readFixed64() && in.isAtEnd() ? new Write.Put(version, entries) : null;
  }

  private byte[] readValue(Head head) throws IOException {
    byte[] value = new byte[head.valueLength()];
    int at = 0;
    while (at < value.length) {
      int piece = in.readUInt32();
      int length = piece >>> 1;
      require(length > 0 && length <= value.length - at);
      if ((piece & 1) == 0) {
        int offset = in.getTotalBytesRead();
        in.skipRawBytes(length);
        System.arraycopy(delta, offset, value, at, length);
      } else {
        int entry = in.readUInt32();
        int offset = in.readUInt32();
        require(entry >= 0 && entry < heads.size());
        byte[] base = heads.get(entry).base();
        require(offset >= 0 && offset <= base.length - length);
        System.arraycopy(base, offset, value, at, length);
      }
      at += length;
    }
    return value;
  }

  private static void require(boolean wellFormed) throws IOException {
    if (!wellFormed) {
      throw new IOException("malformed delta");
    }
  }
}
