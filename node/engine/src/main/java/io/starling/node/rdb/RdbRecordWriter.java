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

  /**
   * Writes a key with the value of a payload of DUMP.
   *
   * @param intoValkey whether the file has Valkey's header
   * @throws RdbException if the payload is damaged, or does not fit the file
   */
  public void copy(
      int database, byte[] key, long expireAtMillis, byte[] payload, boolean intoValkey) {
    RdbInput body = DumpPayload.open(payload, units -> {});
    int code = body.unsignedByte();
    if (code > Byte.MAX_VALUE) {
      throw RdbException.unsupported("a key with module metadata");
    }
    if (code > TypeCodes.STREAM_3 && body.isOfValkey() != intoValkey) {
      throw RdbException.unsupported("a mix of the formats of Redis and Valkey");
    }
    begin(database, key, code, expireAtMillis);
    while (body.remaining() > 0) {
      out.bytes(body.bytes(Math.min(body.remaining(), ValuePart.StringRange.BYTES)));
    }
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
