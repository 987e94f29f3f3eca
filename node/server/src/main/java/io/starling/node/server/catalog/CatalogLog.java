package io.starling.node.server.catalog;

import io.starling.node.catalog.sync.CatalogEntry;
import io.starling.node.catalog.sync.CatalogMessage.Delta;
import io.starling.node.catalog.sync.CatalogState;
import io.starling.node.catalog.sync.WriteStamp;
import io.starling.node.wire.CatalogCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The form of a large catalog's file from feature level 5: a record for each change, the first from
 * the empty state. A record is a length, its CRC-32C, the CRC-32C of the body, and the body: the
 * writer id and a {@link Delta} that lists the stamps of the removed entries, not the retained.
 */
final class CatalogLog {
  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  /**
   * @param torn whether the last record was unreadable
   */
  record Replayed(long writer, CatalogState state, boolean torn) {}

  private CatalogLog() {}

  static ByteBuffer record(long writer, CatalogState before, CatalogState after) {
    Set<WriteStamp> removed = stampsOf(before);
    List<CatalogEntry> added = new ArrayList<>();
    for (CatalogEntry entry : after.entries()) {
      if (!removed.remove(entry.stamp())) {
        added.add(entry);
      }
    }
    byte[] change =
        CatalogCodec.encode(new Delta(before.seen(), after.seen(), List.copyOf(removed), added));
    int length = Long.BYTES + change.length;
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + length).putInt(length);
    bytes.putInt(checksum(bytes, 0, Integer.BYTES)).putInt(0).putLong(writer).put(change);
    return bytes.putInt(2 * Integer.BYTES, checksum(bytes, HEADER_BYTES, length)).flip();
  }

  private static Set<WriteStamp> stampsOf(CatalogState state) {
    Set<WriteStamp> stamps = new TreeSet<>();
    state.entries().forEach(entry -> stamps.add(entry.stamp()));
    return stamps;
  }

  /** Null if the file is damaged: its first record is unreadable, or one that another follows. */
  static @Nullable Replayed replay(byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    List<CatalogEntry> entries = new ArrayList<>();
    Set<WriteStamp> removed = new TreeSet<>();
    Delta last = null;
    long writer = 0;
    int at = 0;
    for (; isRecord(bytes, at); at += HEADER_BYTES + bytes.getInt(at)) {
      int body = at + HEADER_BYTES;
      writer = bytes.getLong(body);
      last =
          (Delta)
              CatalogCodec.decode(
                  Arrays.copyOfRange(file, body + Long.BYTES, body + bytes.getInt(at)));
      removed.addAll(last.retained());
      entries.addAll(last.added());
    }
    for (int later = at + 1; later < file.length; later++) {
      if (isRecord(bytes, later)) {
        return null;
      }
    }
    entries.removeIf(entry -> removed.contains(entry.stamp()));
    entries.sort(Comparator.comparing(CatalogEntry::stamp));
    return last == null
        ? null
        : new Replayed(
            writer, new CatalogState(last.seen(), List.copyOf(entries)), at < file.length);
  }

  private static boolean isRecord(ByteBuffer bytes, int at) {
    int room = bytes.capacity() - at - HEADER_BYTES;
    int length = room < 0 ? 0 : bytes.getInt(at);
    return length >= Long.BYTES
        && length <= room
        && bytes.getInt(at + Integer.BYTES) == checksum(bytes, at, Integer.BYTES)
        && bytes.getInt(at + 2 * Integer.BYTES) == checksum(bytes, at + HEADER_BYTES, length);
  }

  private static int checksum(ByteBuffer bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(from, length));
    return (int) crc.getValue();
  }
}
