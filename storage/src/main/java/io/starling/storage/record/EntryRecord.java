package io.starling.storage.record;

import static io.starling.storage.record.RecordLayout.INT;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A view of one encoded entry, little-endian:
 *
 * <pre>
 * key length (4) | length of head and value (4) | key | head | value
 * </pre>
 *
 * The head is that of {@link RecordLayout}, so head and value go into a map as they are.
 */
public final class EntryRecord extends EntryView {
  // Offsets within a record.
  public static final int KEY_LENGTH = 0;
  public static final int STORED_LENGTH = 4;
  public static final int KEY = 8;

  /** Where in {@link #keyBytes} the record begins, where its head does, and where it ends. */
  public int start;

  public int headOffset;
  public int end;

  /** The bytes that an entry takes as a record. */
  public static int length(int keyLength, int valueLength, long expireAtMillis) {
    return KEY
        + keyLength
        + RecordLayout.FIXED_LENGTH
        + (expireAtMillis == EntryHeader.NEVER ? 0 : Long.BYTES)
        + valueLength;
  }

  /** Encodes an entry whose key and value lie in parts of arrays. Returns the end of the record. */
  static int encode(
      CRC32C crc,
      byte[] key,
      int keyOffset,
      int keyLength,
      EntryHeader header,
      byte[] value,
      int valueOffset,
      byte[] out,
      int at) {
    int valueLength = header.valueLength();
    int headAt = at + KEY + keyLength;
    int headLength = RecordLayout.writeHead(header, out, headAt);
    INT.set(out, at + KEY_LENGTH, keyLength);
    INT.set(out, at + STORED_LENGTH, headLength + valueLength);
    System.arraycopy(key, keyOffset, out, at + KEY, keyLength);
    INT.set(
        out,
        headAt + RecordLayout.CHECKSUM,
        RecordLayout.checksum(crc, key, keyOffset, keyLength, out, headAt, headLength));
    System.arraycopy(value, valueOffset, out, headAt + headLength, valueLength);
    return headAt + headLength + valueLength;
  }

  /** A record in an array of its own. */
  public static EntryRecord of(Key key, Entry entry) {
    byte[] bytes =
        new byte[length(key.length(), entry.value().length, entry.header().expireAtMillis())];
    encode(new CRC32C(), key.bytes(), 0, key.length(), entry.header(), entry.value(), 0, bytes, 0);
    return new EntryRecord().read(bytes, 0, key.placementHash());
  }

  /** Whether the record at an offset has the key that lies in part of another array. */
  public static boolean hasKey(byte[] bytes, int at, byte[] key, int keyOffset, int keyLength) {
    return (int) INT.get(bytes, at + KEY_LENGTH) == keyLength
        && Arrays.equals(
            bytes, at + KEY, at + KEY + keyLength, key, keyOffset, keyOffset + keyLength);
  }

  /** The hash of the key of the record at an offset. */
  public static long keyHashAt(byte[] bytes, int at) {
    return hashKey(bytes, at + KEY, (int) INT.get(bytes, at + KEY_LENGTH));
  }

  /** The end of the record at an offset. */
  public static int endOf(byte[] bytes, int at) {
    return at
        + KEY
        + (int) INT.get(bytes, at + KEY_LENGTH)
        + (int) INT.get(bytes, at + STORED_LENGTH);
  }

  /** Whether the lengths and flags of a record are possible, and it ends no later than a limit. */
  public static boolean isWellFormed(byte[] bytes, int at, int limit) {
    if (limit - at < KEY) {
      return false;
    }
    int keyLength = (int) INT.get(bytes, at + KEY_LENGTH);
    int storedLength = (int) INT.get(bytes, at + STORED_LENGTH);
    if (keyLength < 0
        || keyLength > Key.STORED_LENGTH_MAX
        || storedLength < RecordLayout.FIXED_LENGTH
        || storedLength > limit - at - KEY - keyLength) {
      return false;
    }
    byte stored = bytes[at + KEY + keyLength + RecordLayout.FLAGS];
    int valueLength = storedLength - RecordLayout.headLength(stored);
    if ((stored & RecordLayout.IN_PARTS) != 0 || valueLength > Entry.VALUE_LENGTH_MAX) {
      return false;
    }
    if ((stored & EntryHeader.TOMBSTONE) == 0) {
      return valueLength >= 0;
    }
    int flags = RecordLayout.entryFlags(stored);
    return (flags & EntryHeader.TOMBSTONE) != 0
        ? valueLength == 0
        : EntryHeader.arePlausible(flags, valueLength);
  }

  /** Moves to the record at an offset. */
  public EntryRecord read(byte[] bytes, int at) {
    return read(bytes, at, hashKey(bytes, at + KEY, (int) INT.get(bytes, at + KEY_LENGTH)));
  }

  /** The same, if the hash of its key is known. */
  public EntryRecord read(byte[] bytes, int at, long hash) {
    keyBytes = bytes;
    start = at;
    keyOffset = at + KEY;
    keyLength = (int) INT.get(bytes, at + KEY_LENGTH);
    keyHash = hash;
    headOffset = keyOffset + keyLength;
    end = headOffset + (int) INT.get(bytes, at + STORED_LENGTH);
    readHead(bytes, headOffset);
    boolean expires = (bytes[headOffset + RecordLayout.FLAGS] & RecordLayout.EXPIRES) != 0;
    valueLength = end - headOffset - RecordLayout.FIXED_LENGTH - (expires ? Long.BYTES : 0);
    return this;
  }

  public int valueOffset() {
    return end - valueLength;
  }

  /** A copy of the value. */
  public byte[] value() {
    return Arrays.copyOfRange(keyBytes, end - valueLength, end);
  }

  public Entry entry() {
    return new Entry(header(), value());
  }
}
