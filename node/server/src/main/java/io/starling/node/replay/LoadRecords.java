package io.starling.node.replay;

import io.starling.storage.journal.RecordedChanges.Selection;
import io.starling.storage.metadata.MetadataStore;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Up to where the journal says nothing about a store any more: the store was filled past it and
 * synced. What was recorded before then was of an earlier store of the segment, and done again it
 * would empty this one. A checkpoint notes the same for a store that holds its older records, which
 * shortens a replay.
 */
public final class LoadRecords {
  private static final String PREFIX = "loaded/";

  private final MetadataStore metadata;

  public LoadRecords(MetadataStore metadata) {
    this.metadata = metadata;
  }

  /** Notes that a segment's store needs no record that begins before a position of the journal. */
  public void note(int segment, long journalPosition) {
    put(PREFIX + segment, journalPosition);
  }

  /** The same, unless a later position is noted. */
  public void raise(int segment, long journalPosition) {
    byte[] noted = metadata.get(PREFIX + segment);
    if (noted == null || ByteBuffer.wrap(noted).getLong() < journalPosition) {
      note(segment, journalPosition);
    }
  }

  private void put(String name, long journalPosition) {
    long _ = metadata.put(name, ByteBuffer.allocate(Long.BYTES).putLong(journalPosition).array());
  }

  /** Selects the records that are not void, by the present notes. */
  public Selection validRecords() {
    Map<String, byte[]> notes = metadata.withPrefix(PREFIX);
    int last = notes.keySet().stream().mapToInt(LoadRecords::segmentOf).max().orElse(-1);
    long[] validFrom = new long[last + 1];
    notes.forEach((name, record) -> validFrom[segmentOf(name)] = ByteBuffer.wrap(record).getLong());
    return (position, segment, isPut) -> segment > last || position >= validFrom[segment];
  }

  private static int segmentOf(String name) {
    return Integer.parseInt(name.substring(PREFIX.length()));
  }

  /** The journal is a new one if it ends before what was noted of it. */
  void forgetBeyond(long journalEnd) {
    metadata
        .withPrefix(PREFIX)
        .forEach((name, record) -> {
          if (ByteBuffer.wrap(record).getLong() > journalEnd) {
            put(name, journalEnd);
          }
        });
  }
}
