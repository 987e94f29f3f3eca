package io.starling.storage.record;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * How an entry lies in a table, little-endian:
 *
 * <pre>
 * offset  0  checksum    4 bytes, CRC32C of the key and all of the head behind the checksum
 *         4  flags       1 byte: those of the entry, {@link #EXPIRES}, {@link #IN_PARTS}
 *         5  epoch       4 bytes, unsigned
 *         9  sequence    8 bytes
 *        17  value hash  8 bytes
 *        25  deadline    8 bytes, if the entry expires
 *            then either the value, or its length in 4 bytes and the id of its parts in 8
 * </pre>
 *
 * The value is covered by its hash.
 */
public final class RecordLayout {
  static final int CHECKSUM = 0;
  public static final int FLAGS = 4;
  static final int EPOCH = 5;
  static final int SEQUENCE = 9;
  static final int VALUE_HASH = 17;
  public static final int FIXED_LENGTH = 25;
  public static final int HEAD_LENGTH_MAX = FIXED_LENGTH + 3 * Long.BYTES;

  static final int EXPIRES = 1 << 6;
  public static final int IN_PARTS = 1 << 7;
  static final int ENTRY_FLAGS = EXPIRES - 1;

  /** The bits that can stand for other flags; see {@link #storedFlags}. */
  static final int SHARED_BITS = EntryHeader.PAGED | EntryHeader.TOMBSTONE;

  private static final int COMPRESSED = EntryHeader.TOMBSTONE | ValueType.LIST.flags();
  private static final long EPOCH_MAX = 0xffff_ffffL;

  /** Little-endian numbers in an array of bytes. */
  public static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  public static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private RecordLayout() {}

  static int headLength(byte flags) {
    return FIXED_LENGTH
        + ((flags & EXPIRES) != 0 ? Long.BYTES : 0)
        + ((flags & IN_PARTS) != 0 ? Integer.BYTES + Long.BYTES : 0);
  }

  /**
   * The byte is full, so three flags take combinations that mean nothing else. PASSING is stored in
   * the bit of PAGED, and EXPIRING_FIELDS in that of TOMBSTONE, since a tombstone has no type.
   * COMPRESSED is stored as the tombstone of a list.
   */
  private static int storedFlags(int flags) {
    if (EntryHeader.isCompressed(flags)) {
      return COMPRESSED | (flags & EntryHeader.BATCH);
    }
    int stored =
        (flags & ENTRY_FLAGS)
            | ((flags & EntryHeader.PASSING) != 0 ? EntryHeader.PAGED : 0)
            | ((flags & EntryHeader.EXPIRING_FIELDS) != 0 ? EntryHeader.TOMBSTONE : 0);
    if (entryFlags(stored) != flags) {
      throw new IllegalArgumentException("unsupported entry flags " + flags);
    }
    return stored;
  }

  /** Whether this byte at {@link #FLAGS} marks a tombstone. */
  public static boolean isTombstone(int stored) {
    return (stored & EntryHeader.TOMBSTONE) != 0
        && (entryFlags(stored) & EntryHeader.TOMBSTONE) != 0;
  }

  /** The inverse of {@link #storedFlags}. */
  static int entryFlags(int stored) {
    int flags = stored & ENTRY_FLAGS;
    if ((flags & ~EntryHeader.BATCH) == COMPRESSED) {
      return EntryHeader.COMPRESSED | (flags & EntryHeader.BATCH);
    }
    if ((flags & EntryHeader.TOMBSTONE) != 0 && ValueType.ofFlags(flags) == ValueType.HASH) {
      return (flags & ~EntryHeader.TOMBSTONE) | EntryHeader.EXPIRING_FIELDS;
    }
    boolean passing =
        (flags & EntryHeader.PAGED) != 0
            && ((flags & EntryHeader.TOMBSTONE) != 0
                || ValueType.ofFlags(flags) == ValueType.SYSTEM);
    return passing ? (flags & ~EntryHeader.PAGED) | EntryHeader.PASSING : flags;
  }

  /** Writes the fields of a head up to its deadline, without the checksum. Returns their length. */
  public static int writeHead(EntryHeader header, byte[] out, int at) {
    int flags = header.flags();
    int stored = (flags & ~SHARED_BITS & ENTRY_FLAGS) == flags ? flags : storedFlags(flags);
    Version version = header.version();
    long epoch = version.epoch();
    if (epoch < 0 || epoch > EPOCH_MAX) {
      throw new IllegalArgumentException("epoch out of range in version " + version);
    }
    INT.set(out, at + EPOCH, (int) epoch);
    LONG.set(out, at + SEQUENCE, version.sequence());
    LONG.set(out, at + VALUE_HASH, header.valueHash());
    long expireAtMillis = header.expireAtMillis();
    if (expireAtMillis == EntryHeader.NEVER) {
      out[at + FLAGS] = (byte) stored;
      return FIXED_LENGTH;
    }
    out[at + FLAGS] = (byte) (stored | EXPIRES);
    LONG.set(out, at + FIXED_LENGTH, expireAtMillis);
    return FIXED_LENGTH + Long.BYTES;
  }

  /** Turns a head into one that names the parts of its value. Returns its new length. */
  public static int referToParts(byte[] head, int length, int valueLength, long partsId) {
    head[FLAGS] |= (byte) IN_PARTS;
    INT.set(head, length, valueLength);
    LONG.set(head, length + Integer.BYTES, partsId);
    return length + Integer.BYTES + Long.BYTES;
  }

  /** Stores the checksum of a head that is otherwise complete. */
  public static void seal(byte[] key, byte[] head, int headAt, int headLength) {
    INT.set(
        head,
        headAt + CHECKSUM,
        checksum(new CRC32C(), key, 0, key.length, head, headAt, headLength));
  }

  static int checksum(
      CRC32C crc, byte[] key, int keyAt, int keyLength, byte[] head, int headAt, int headLength) {
    crc.reset();
    crc.update(key, keyAt, keyLength);
    crc.update(head, headAt + FLAGS, headLength - FLAGS);
    return (int) crc.getValue();
  }

  public static int getInt(byte[] bytes, int offset) {
    return (int) INT.get(bytes, offset);
  }

  public static long getLong(byte[] bytes, int offset) {
    return (long) LONG.get(bytes, offset);
  }

  public static void putInt(byte[] bytes, int offset, int value) {
    INT.set(bytes, offset, value);
  }

  public static void putLong(byte[] bytes, int offset, long value) {
    LONG.set(bytes, offset, value);
  }
}
