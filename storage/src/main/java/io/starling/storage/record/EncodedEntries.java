package io.starling.storage.record;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a write as consecutive {@link EntryRecord}s. They become objects only for those
 * who use this as a list. Immutable.
 */
public final class EncodedEntries extends AbstractList<KeyedEntry> implements RandomAccess {
  /** Beyond what the journal takes in one record. */
  private static final long BYTES_MAX = 1 << 29;

  private final byte[] bytes;
  private final int count;
  private int contentBytes;
  private boolean setsValue;
  private boolean hasSystemEntry;
  private @Nullable List<KeyedEntry> objects;

  private EncodedEntries(byte[] bytes, int count) {
    this.bytes = bytes;
    this.count = count;
  }

  /** Encodes a list, unless it is encoded already. */
  public static EncodedEntries of(List<KeyedEntry> entries) {
    if (entries instanceof EncodedEntries already) {
      return already;
    }
    Encoder encoder = new Encoder(lengthOf(entries), entries.size());
    for (int i = 0; i < entries.size(); i++) {
      KeyedEntry each = entries.get(i);
      encoder.add(each.key(), each.entry().header(), each.entry().value(), /* valueOffset= */ 0);
    }
    EncodedEntries encoded = encoder.finish();
    encoded.objects = entries;
    return encoded;
  }

  private static int lengthOf(List<KeyedEntry> entries) {
    long length = 0;
    for (int i = entries.size() - 1; i >= 0; i--) {
      KeyedEntry each = entries.get(i);
      EntryHeader header = each.entry().header();
      length +=
          EntryRecord.length(each.key().length(), header.valueLength(), header.expireAtMillis());
    }
    if (length > BYTES_MAX) {
      throw new IllegalArgumentException(
          "a write must be at most " + BYTES_MAX + " bytes, not " + length);
    }
    return (int) length;
  }

  /** Encodes one entry whose value begins at an offset of an array. */
  public static EncodedEntries ofOne(
      Lookup key, EntryHeader header, byte[] value, int valueOffset) {
    int valueLength = header.valueLength();
    EncodedEntries encoded =
        new EncodedEntries(
            new byte[EntryRecord.length(key.keyLength, valueLength, header.expireAtMillis())], 1);
    EntryRecord.encode(
        key.crc,
        key.keyBytes,
        key.keyOffset,
        key.keyLength,
        header,
        value,
        valueOffset,
        encoded.bytes,
        0);
    encoded.note(key.keyLength + valueLength, header.flags());
    return encoded;
  }

  /**
   * Takes over an array of so many records. Their checksums are verified when a map is read.
   *
   * @param version that all must have; null if they may differ
   * @param view is used to read them
   * @throws IllegalArgumentException if the array holds anything else
   */
  public static EncodedEntries parse(
      byte[] bytes, int count, @Nullable Version version, EntryRecord view) {
    EncodedEntries encoded = new EncodedEntries(bytes, count);
    int at = 0;
    for (int i = 0; i < count; i++) {
      if (!EntryRecord.isWellFormed(bytes, at, bytes.length)) {
        throw new IllegalArgumentException("malformed entry record at offset " + at);
      }
      at = view.read(bytes, at, /* hash= */ 0).end;
      if (version != null
          && (view.epoch != version.epoch() || view.sequence != version.sequence())) {
        throw new IllegalArgumentException(
            "an entry of write " + version + " has version " + view.header().version());
      }
      encoded.note(view.keyLength + view.valueLength, view.flags);
    }
    if (count < 1 || at != bytes.length) {
      throw new IllegalArgumentException(
          count + " entry records take " + at + " of " + bytes.length + " bytes");
    }
    return encoded;
  }

  private void note(int keyAndValueBytes, int flags) {
    boolean system = (flags & EntryView.SYSTEM) == EntryView.SYSTEM;
    contentBytes += keyAndValueBytes;
    hasSystemEntry |= system;
    setsValue |= !system && (flags & EntryHeader.TOMBSTONE) == 0;
  }

  /** The records themselves, which fill the array: read only. */
  public byte[] bytes() {
    return bytes;
  }

  /** Bytes of all keys and values. */
  public int contentBytes() {
    return contentBytes;
  }

  /**
   * Whether a write stores client data; otherwise it only removes, and notes what is to be freed.
   */
  public static boolean setsValue(Write write) {
    return write instanceof Write.Put put
        && (put.entries() instanceof EncodedEntries encoded ? encoded.setsValue : put.setsValue());
  }

  public boolean hasSystemEntry() {
    return hasSystemEntry;
  }

  @Override
  public int size() {
    return count;
  }

  @Override
  public KeyedEntry get(int index) {
    List<KeyedEntry> decoded = objects;
    if (decoded == null) {
      decoded = decode();
      objects = decoded;
    }
    return decoded.get(index);
  }

  private List<KeyedEntry> decode() {
    KeyedEntry[] entries = new KeyedEntry[count];
    EntryRecord record = new EntryRecord();
    int at = 0;
    for (int i = 0; i < count; i++) {
      at = record.read(bytes, at).end;
      entries[i] = new KeyedEntry(record.key(), record.entry());
    }
    return List.of(entries);
  }

  /** Whether one of the entries of a write has this key. Decodes nothing. */
  public static boolean hasKey(List<KeyedEntry> entries, Key key) {
    if (entries instanceof EncodedEntries encoded) {
      for (int at = 0; at < encoded.bytes.length; at = EntryRecord.endOf(encoded.bytes, at)) {
        if (EntryRecord.hasKey(encoded.bytes, at, key.bytes(), 0, key.length())) {
          return true;
        }
      }
      return false;
    }
    return entries.stream().anyMatch(each -> each.key().equals(key));
  }

  /** Encodes entries one after the other. */
  public static final class Encoder {
    private final CRC32C crc = new CRC32C();
    private final EncodedEntries encoded;
    private int at;

    /**
     * @param length the sum of {@link EntryRecord#length} over all entries
     */
    public Encoder(int length, int count) {
      this.encoded = new EncodedEntries(new byte[length], count);
    }

    public void add(Key key, EntryHeader header, byte[] value, int valueOffset) {
      byte[] keyBytes = key.bytes();
      at =
          EntryRecord.encode(
              crc, keyBytes, 0, keyBytes.length, header, value, valueOffset, encoded.bytes, at);
      encoded.note(keyBytes.length + header.valueLength(), header.flags());
    }

    public EncodedEntries finish() {
      if (at != encoded.bytes.length) {
        throw new IllegalStateException(
            "entries take " + at + " of " + encoded.bytes.length + " bytes");
      }
      return encoded;
    }
  }
}
