package io.starling.storage.entry;

import java.nio.ByteBuffer;

/**
 * The last bytes of a head with {@link EntryHeader#EXPIRING_FIELDS}. They tell expiry what is due
 * without a look at the pages.
 *
 * @param firstMillis the earliest deadline of a stored field
 * @param lastMillis when the hash becomes empty; {@link EntryHeader#NEVER} if some field has no
 *     deadline
 * @param fields how many were alive when the head was written
 */
public record FieldDeadlines(long firstMillis, long lastMillis, int fields) {
  public static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

  public static FieldDeadlines of(byte[] head) {
    return endingAt(head, head.length);
  }

  public static FieldDeadlines endingAt(byte[] bytes, int end) {
    ByteBuffer in = ByteBuffer.wrap(bytes, end - BYTES, BYTES);
    return new FieldDeadlines(in.getLong(), in.getLong(), in.getInt());
  }

  public void write(ByteBuffer out) {
    out.putLong(firstMillis).putLong(lastMillis).putInt(fields);
  }

  public boolean haveAllPassed(long wallMillis) {
    return lastMillis != EntryHeader.NEVER && lastMillis <= wallMillis;
  }
}
