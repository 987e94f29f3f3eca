package io.starling.node.snapshot;

import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Entries in an append-only temporary file, in constant heap. Each record points to the one before
 * it in its <em>chain</em>. The file is created when the buffer first overflows, and unlinked at
 * once. Not thread-safe.
 */
final class SpillFile implements AutoCloseable {
  /** Ends a chain; no record has this offset. */
  static final long NONE = 0;

  private static final int BUFFER_BYTES = 256 << 10;
  private static final int BUCKETS = 1 << 18;

  /** Length and CRC-32C of the body. */
  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  private static final int FIELD_BYTES = 2 * Long.BYTES + 3 * Integer.BYTES;
  private static final int BODY_BYTES_MAX =
      FIELD_BYTES + Key.STORED_LENGTH_MAX + Entry.VALUE_LENGTH_MAX;

  /** A snapshot gives up this far above the disk reserve, before clients' writes are refused. */
  private static final long HEADROOM_BYTES = 128L << 20;

  /** Where the files go. */
  record Location(Path directory, DiskSpace space) {}

  /** A record. The entry has lost its version. */
  record Link(long previous, int part, Key key, Entry entry) {}

  private final Location location;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private final long[] buckets = new long[BUCKETS];
  private @Nullable FileChannel file;
  private long bufferOffset = NONE + 1;

  SpillFile(Location location) {
    this.location = location;
  }

  /** Adds an entry for {@link #find}. */
  void put(int part, Key key, Entry entry) {
    int bucket = bucketOf(part, key);
    buckets[bucket] = append(new Link(buckets[bucket], part, key, entry));
  }

  @Nullable Entry find(int part, Key key) {
    long offset = buckets[bucketOf(part, key)];
    while (offset != NONE) {
      Link link = read(offset);
      if (link.part() == part && link.key().equals(key)) {
        return link.entry();
      }
      offset = link.previous();
    }
    return null;
  }

  private static int bucketOf(int part, Key key) {
    return (key.hashCode() + part) & (BUCKETS - 1);
  }

  /** Returns the record's offset. */
  long append(Link link) {
    Entry entry = link.entry();
    int length = FIELD_BYTES + link.key().length() + entry.value().length;
    ByteBuffer record = ByteBuffer.allocate(FRAME_BYTES + length).putInt(length).putInt(0);
    record
        .putLong(link.previous())
        .putInt(link.part())
        .putLong(entry.header().expireAtMillis())
        .putInt(entry.header().flags());
    record.putInt(link.key().length()).put(link.key().bytes()).put(entry.value());
    record.putInt(Integer.BYTES, checksum(record.slice(FRAME_BYTES, length)));
    long offset = bufferOffset + buffer.position();
    int done = 0;
    while (done < record.capacity()) {
      int count = Math.min(buffer.remaining(), record.capacity() - done);
      buffer.put(record.array(), done, count);
      done += count;
      if (!buffer.hasRemaining()) {
        flush();
      }
    }
    return offset;
  }

  Link read(long offset) {
    ByteBuffer frame = bytesAt(offset, FRAME_BYTES);
    int length = frame.getInt();
    if (length < FIELD_BYTES || length > BODY_BYTES_MAX) {
      throw damaged();
    }
    ByteBuffer body = bytesAt(offset + FRAME_BYTES, length);
    if (frame.getInt() != checksum(body.duplicate())) {
      throw damaged();
    }
    long previous = body.getLong();
    int part = body.getInt();
    long expireAtMillis = body.getLong();
    int flags = body.getInt();
    byte[] key = new byte[body.getInt()];
    byte[] value = new byte[body.get(key).remaining()];
    body.get(value);
    return new Link(
        previous, part, Key.of(key), Entry.of(Version.ZERO, expireAtMillis, flags, value));
  }

  private ByteBuffer bytesAt(long offset, int length) {
    if (offset + length > bufferOffset + buffer.position()) {
      throw damaged();
    }
    ByteBuffer bytes =
        ByteBuffer.allocate(length).limit(Math.clamp(bufferOffset - offset, 0, length));
    try {
      while (bytes.hasRemaining()) {
        if (Objects.requireNonNull(file).read(bytes, offset + bytes.position()) < 0) {
          throw damaged();
        }
      }
    } catch (IOException e) {
      throw failed(e);
    }
    bytes.limit(length);
    return bytes
        .put(buffer.array(), (int) Math.max(0, offset - bufferOffset), bytes.remaining())
        .flip();
  }

  private void flush() {
    if (!location.space().hasRoomFor(HEADROOM_BYTES)) {
      throw new SnapshotException(
          "no disk space for the snapshot's temporary file, which has " + bufferOffset + " bytes");
    }
    try {
      if (file == null) {
        file =
            FileChannel.open(
                Files.createTempFile(location.directory(), "snapshot", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      ByteBuffer full = buffer.duplicate().flip();
      while (full.hasRemaining()) {
        file.write(full, bufferOffset + full.position());
      }
    } catch (IOException e) {
      throw failed(e);
    }
    bufferOffset += buffer.position();
    buffer.clear();
  }

  @Override
  public void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private static SnapshotException damaged() {
    return new SnapshotException("the snapshot's temporary file is damaged");
  }

  private static SnapshotException failed(IOException cause) {
    return new SnapshotException("cannot use the snapshot's temporary file: " + cause);
  }
}
