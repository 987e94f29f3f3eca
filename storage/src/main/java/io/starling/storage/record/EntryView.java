package io.starling.storage.record;

import static io.starling.storage.record.RecordLayout.INT;
import static io.starling.storage.record.RecordLayout.LONG;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import java.util.Arrays;

/**
 * A key where it lies and the fields of an {@link EntryHeader}, in one object that is reused.
 * Others read its fields directly, a few dozen times for each write, and never set them.
 */
public abstract sealed class EntryView permits EntryRecord, Lookup {
  /** Has all bits of the type set. */
  static final int SYSTEM = ValueType.SYSTEM.flags();

  static final byte[] NO_BYTES = {};

  private static final Hasher64 PLACEMENT = Hashing.xxh64();

  public byte[] keyBytes = NO_BYTES;
  public int keyOffset;
  public int keyLength;

  /** See {@link Key#placementHash}. */
  public long keyHash;

  public int flags;
  public long epoch;
  public long sequence;
  public long expireAtMillis;
  public int valueLength;
  public long valueHash;

  /** {@link Key#placementHash} of a key in part of an array. */
  public static long hashKey(byte[] bytes, int offset, int length) {
    return PLACEMENT.hashBytesToLong(bytes, offset, length);
  }

  /** Reads the fields of a head other than the length of its value. */
  final void readHead(byte[] head, int at) {
    int stored = head[at + RecordLayout.FLAGS];
    flags =
        (stored & RecordLayout.SHARED_BITS) == 0
            ? stored & RecordLayout.ENTRY_FLAGS
            : RecordLayout.entryFlags(stored);
    epoch = Integer.toUnsignedLong((int) INT.get(head, at + RecordLayout.EPOCH));
    sequence = (long) LONG.get(head, at + RecordLayout.SEQUENCE);
    valueHash = (long) LONG.get(head, at + RecordLayout.VALUE_HASH);
    expireAtMillis =
        (stored & RecordLayout.EXPIRES) == 0
            ? EntryHeader.NEVER
            : (long) LONG.get(head, at + RecordLayout.FIXED_LENGTH);
  }

  /** Lets go of the arrays of the last use. */
  public void release() {
    keyBytes = NO_BYTES;
  }

  public final boolean isTombstone() {
    return (flags & EntryHeader.TOMBSTONE) != 0;
  }

  public final boolean isSystem() {
    return (flags & SYSTEM) == SYSTEM;
  }

  public final boolean isAfter(Version version) {
    long other = version.epoch();
    return epoch == other ? sequence > version.sequence() : epoch > other;
  }

  public final boolean isAfter(EntryView other) {
    return epoch == other.epoch ? sequence > other.sequence : epoch > other.epoch;
  }

  /** Whether two entries of a key differ only in their versions and the bytes of their values. */
  public final boolean hasShapeOf(EntryView other) {
    return (flags | EntryHeader.BATCH) == (other.flags | EntryHeader.BATCH)
        && valueLength == other.valueLength
        && expireAtMillis == other.expireAtMillis;
  }

  /** A copy of the key. */
  public final Key key() {
    return Key.of(Arrays.copyOfRange(keyBytes, keyOffset, keyOffset + keyLength), keyHash);
  }

  public final EntryHeader header() {
    return new EntryHeader(
        new Version(epoch, sequence), expireAtMillis, flags, valueLength, valueHash);
  }
}
