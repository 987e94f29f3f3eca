package io.starling.storage.chronicle;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.record.RecordLayout;
import io.starling.storage.segment.SliceImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The stored records of a slice, copied to the heap as they are. Decoding and checksums are left to
 * the thread that reads them. Each is the length of its key and of its record, then both.
 */
final class PackedSlice implements SliceImage {
  private static final int BLOCK_BYTES = 64 << 10;
  private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
  private static final int RECORD_BYTES_MAX = VALUE_BYTES_MAX + RecordLayout.HEAD_LENGTH_MAX;

  private record Block(byte[] bytes, int length) {}

  private final List<Block> blocks = new ArrayList<>();
  private byte[] block = new byte[0];
  private int length;

  PackedSlice(SliceCursor cursor) {
    while (cursor.next()) {
      add(cursor);
    }
    endBlock(0);
  }

  private void add(SliceCursor at) {
    int keyLength = at.keyLength();
    int recordLength = at.valueLength() > RECORD_BYTES_MAX ? 0 : at.valueLength();
    int packed = LENGTHS_BYTES + keyLength + recordLength;
    if (packed > block.length - length) {
      endBlock(Math.max(BLOCK_BYTES, packed));
    }
    RecordLayout.putInt(block, length, keyLength);
    RecordLayout.putInt(block, length + Integer.BYTES, recordLength);
    at.readKey(block, length + LENGTHS_BYTES);
    at.read(0, block, length + LENGTHS_BYTES + keyLength, recordLength);
    length += packed;
  }

  private void endBlock(int nextBytes) {
    blocks.add(new Block(block, length));
    block = new byte[nextBytes];
    length = 0;
  }

  /** A damaged entry is omitted too, so that the owner's lookup reports it. */
  @Override
  public void read(BiConsumer<Key, Entry> entries, Consumer<Key> omitted) {
    Reader reader = new Reader(entries, omitted);
    for (Block each : blocks) {
      reader.readAll(each);
    }
  }

  private static final class Reader {
    private final RecordReader record = new RecordReader();
    private final BiConsumer<Key, Entry> entries;
    private final Consumer<Key> omitted;
    private byte[] bytes = new byte[0];
    private int recordAt;
    private int recordLength;

    Reader(BiConsumer<Key, Entry> entries, Consumer<Key> omitted) {
      this.entries = entries;
      this.omitted = omitted;
    }

    void readAll(Block block) {
      bytes = block.bytes();
      for (int at = 0; at < block.length(); at = recordAt + recordLength) {
        readAt(at);
      }
    }

    private void readAt(int at) {
      recordAt = at + LENGTHS_BYTES + RecordLayout.getInt(bytes, at);
      recordLength = RecordLayout.getInt(bytes, at + Integer.BYTES);
      Key key = Key.of(Arrays.copyOfRange(bytes, at + LENGTHS_BYTES, recordAt));
      record.read(key.bytes(), bytes, recordAt, recordLength);
      if (record.intact() && !record.inParts()) {
        int end = recordAt + recordLength;
        Entry entry =
            new Entry(record.header(), Arrays.copyOfRange(bytes, end - record.valueLength(), end));
        if (Entry.hashValue(entry.value()) == entry.header().valueHash()) {
          entries.accept(key, entry);
          return;
        }
      }
      omitted.accept(key);
    }
  }
}
