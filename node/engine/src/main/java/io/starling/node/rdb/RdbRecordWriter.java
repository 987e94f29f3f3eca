package io.starling.node.rdb;

import io.starling.storage.entry.Entry;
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
    begin(database, key, ValueWriter.typeCode(type), expireAtMillis);
    return new ValueWriter(out);
  }

  /** The same for a stored head. */
  public ValueWriter key(int database, byte[] key, Entry head) {
    begin(database, key, ValueWriter.typeCode(head.header()), head.header().expireAtMillis());
    return new ValueWriter(out, head);
  }

  private void begin(int database, byte[] key, int typeCode, long expireAtMillis) {
    if (database != selected) {
      selected = database;
      out.unsignedByte(SELECT_DATABASE);
      out.number(database);
    }
    if (expireAtMillis != EntryHeader.NEVER) {
      out.unsignedByte(EXPIRE_AT_MILLIS);
      out.littleEndian(expireAtMillis, Long.BYTES);
    }
    out.unsignedByte(typeCode);
    out.string(key);
  }
}
