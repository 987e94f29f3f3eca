package io.starling.storage.record;

import static io.starling.storage.record.RecordLayout.INT;
import static io.starling.storage.record.RecordLayout.LONG;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A key to look up, and what a store has found for it. The header is valid only if it found one.
 */
public final class Lookup extends EntryView {
  /** The entry is not in a map, or its place there is not known. */
  public static final long NO_PLACE = 0;

  /** Where a map puts the first bytes of what it stores, before {@link #decodeHead}. */
  public final byte[] head = new byte[RecordLayout.HEAD_LENGTH_MAX];

  /** Whether that head names parts in place of a value. */
  public boolean inParts;

  /** Whether the key has an entry, which may be a tombstone. */
  public boolean present;

  final CRC32C crc = new CRC32C();

  private long place;
  private byte[] value = NO_BYTES;

  /** A lookup whose result is known already. */
  public static Lookup of(Key key, @Nullable EntryHeader held) {
    Lookup lookup = new Lookup().of(key);
    if (held != null) {
      lookup.found(held);
    }
    return lookup;
  }

  public Lookup of(Key key) {
    return of(key.bytes(), 0, key.length(), key.placementHash());
  }

  public Lookup of(EntryView other) {
    return of(other.keyBytes, other.keyOffset, other.keyLength, other.keyHash);
  }

  /** Forgets the last result, and names the next key. */
  public Lookup of(byte[] bytes, int offset, int length, long hash) {
    keyBytes = bytes;
    keyOffset = offset;
    keyLength = length;
    keyHash = hash;
    present = false;
    place = NO_PLACE;
    return this;
  }

  @Override
  public void release() {
    keyBytes = NO_BYTES;
    value = NO_BYTES;
  }

  public @Nullable EntryHeader headerOrNull() {
    return present ? header() : null;
  }

  /** The value, if it was asked for. The caller may keep it. */
  public byte[] value() {
    return value;
  }

  /** Where a record that replaces this entry can be copied to; otherwise {@link #NO_PLACE}. */
  public long placeFor(EntryRecord record) {
    boolean fits =
        valueLength == record.valueLength
            && (expireAtMillis == EntryHeader.NEVER)
                == (record.expireAtMillis == EntryHeader.NEVER);
    return fits ? place : NO_PLACE;
  }

  // For stores.

  public void found(EntryHeader header) {
    flags = header.flags();
    epoch = header.version().epoch();
    sequence = header.version().sequence();
    expireAtMillis = header.expireAtMillis();
    valueLength = header.valueLength();
    valueHash = header.valueHash();
    present = true;
  }

  public void found(EntryRecord record) {
    flags = record.flags;
    epoch = record.epoch;
    sequence = record.sequence;
    expireAtMillis = record.expireAtMillis;
    valueLength = record.valueLength;
    valueHash = record.valueHash;
    present = true;
  }

  public void setValue(byte[] bytes) {
    value = bytes;
  }

  /** Sets what only the store that found the entry can interpret. */
  public void setPlace(long where) {
    place = where;
  }

  /**
   * Takes the head of an entry that has this length in its map.
   *
   * @return whether key and head match their checksum. If not, only the value's length is set, to
   *     what lies there
   */
  public boolean decodeHead(int storedLength) {
    byte stored = head[RecordLayout.FLAGS];
    int headLength = RecordLayout.headLength(stored);
    int inlineLength = Math.max(0, storedLength - headLength);
    inParts = (stored & RecordLayout.IN_PARTS) != 0;
    int length =
        inParts ? (int) INT.get(head, headLength - Integer.BYTES - Long.BYTES) : inlineLength;
    present =
        storedLength >= headLength
            && length >= 0
            && length <= Entry.VALUE_LENGTH_MAX
            && (int) INT.get(head, RecordLayout.CHECKSUM)
                == RecordLayout.checksum(crc, keyBytes, keyOffset, keyLength, head, 0, headLength);
    valueLength = present ? length : inlineLength;
    readHead(head, 0);
    return present;
  }

  public long partsId() {
    return (long) LONG.get(head, RecordLayout.headLength(head[RecordLayout.FLAGS]) - Long.BYTES);
  }
}
