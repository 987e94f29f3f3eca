package io.starling.node.replay;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.metadata.MetadataStore;
import java.nio.ByteBuffer;

/**
 * The journal, with two things noted beside it: the floor of each segment, and how far it was
 * purged. They stand in no store and would be forgotten when the journal is cut. The metadata is
 * synced before the journal is cut.
 */
public final class FloorRecords implements WriteAheadLog {
  private static final String PREFIX = "floor/";
  private static final String PURGE_PREFIX = "purged/";

  private final WriteAheadLog journal;
  private final MetadataStore metadata;

  public FloorRecords(WriteAheadLog journal, MetadataStore metadata) {
    this.journal = journal;
    this.metadata = metadata;
  }

  /** The floor that was laid last; {@code otherwise} if none was. */
  public Version floorOf(int segment, Version otherwise) {
    return read(PREFIX + segment, otherwise);
  }

  /** The version through which tombstones were last purged. Every copy had synced that write. */
  public Version purgedThrough(int segment) {
    return read(PURGE_PREFIX + segment, Version.ZERO);
  }

  private Version read(String name, Version otherwise) {
    byte[] record = metadata.get(name);
    if (record == null) {
      return otherwise;
    }
    ByteBuffer buffer = ByteBuffer.wrap(record);
    return new Version(buffer.getLong(), buffer.getLong());
  }

  void note(int segment, Version floor) {
    put(PREFIX + segment, floor);
  }

  void note(int segment, Write write) {
    if (write instanceof Write.Floor floor) {
      note(segment, floor.version());
    } else if (write instanceof Write.Purge purge) {
      put(PURGE_PREFIX + segment, purge.through());
    }
  }

  void noteReset(int segment) {
    note(segment, Version.ZERO);
    if (!purgedThrough(segment).equals(Version.ZERO)) {
      put(PURGE_PREFIX + segment, Version.ZERO);
    }
  }

  private void put(String name, Version version) {
    ByteBuffer record = ByteBuffer.allocate(2 * Long.BYTES);
    record.putLong(version.epoch()).putLong(version.sequence());
    long _ = metadata.put(name, record.array());
  }

  @Override
  public long append(int segment, Write write) {
    long position = journal.append(segment, write);
    if (!(write instanceof Write.Put)) {
      note(segment, write);
    }
    return position;
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return journal.appendRemoval(segment, key);
  }

  @Override
  public long appendReset(int segment) {
    long position = journal.appendReset(segment);
    noteReset(segment);
    return position;
  }
}
