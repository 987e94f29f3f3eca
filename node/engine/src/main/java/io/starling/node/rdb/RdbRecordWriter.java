package io.starling.node.rdb;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import java.io.OutputStream;

/**
 * Writes keys as an RDB file holds them. It selects a database first, so the output of several
 * writers can be joined.
 */
public final class RdbRecordWriter {
  private static final int EXPIRE_AT_MILLIS = 0xFC;
  private static final int SELECT_DATABASE = 0xFE;
  private final RdbOutput out;
  private int selected = -1;

  public RdbRecordWriter(OutputStream out) {
    this.out = new RdbOutput(out);
  }

  /** Begins a key, and returns the writer of its value. */
  public ValueWriter key(int database, byte[] key, ValueType type, long expireAtMillis) {
    if (database != selected) {
      selected = database;
      out.unsignedByte(SELECT_DATABASE);
      out.number(database);
    }
    if (expireAtMillis != EntryHeader.NEVER) {
      out.unsignedByte(EXPIRE_AT_MILLIS);
      out.littleEndian(expireAtMillis, Long.BYTES);
    }
    out.unsignedByte(ValueWriter.typeCode(type));
    out.string(key);
    return new ValueWriter(out);
  }
}
